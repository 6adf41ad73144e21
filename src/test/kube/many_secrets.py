"""The steps of secrets.sh: fills four fifths of the store's quota with Secrets, and later lists them."""

import argparse
import base64
import math
import random
import ssl
import sys
import urllib.request
from pathlib import Path

from client import Api, Failure, in_parallel

SECRETS = "/api/v1/namespaces/default/secrets"
# As Helm leaves them. They are compressed, so random bytes stand for them.
SECRET_BYTES = 250_000


def metric(directory: Path, member: str, series: str) -> float:
    """The sum of the series that begin with this text."""
    files = directory / "certificates"
    tls = ssl.create_default_context(cafile=files / "ca.crt")
    tls.load_cert_chain(files / "apiserver.crt", files / "apiserver.key")
    with urllib.request.urlopen(f"https://{member}/metrics", context=tls, timeout=60) as response:
        values = [float(line.split()[-1]) for line in response.read().decode().splitlines() if line.startswith(series)]
    if not values:
        raise Failure(f"{member} has no metric {series}")
    return sum(values)


def content(name: str) -> dict[str, str]:
    return {"release": base64.b64encode(random.Random(name).randbytes(SECRET_BYTES)).decode()}


def fill(api: Api, names: list[str]) -> None:
    def create(name: str) -> None:
        api.create(SECRETS, {"metadata": {"name": name}, "data": content(name)})

    # Few writers, because a new member encrypts slowly, and a write that takes 7 s fails.
    in_parallel(create, names, workers=4)
    print(f"ok: {len(names)} Secrets with {len(names) * SECRET_BYTES >> 20} MiB are written")


def verify(api: Api, names: list[str]) -> None:
    listed = []
    for page in api.pages(SECRETS, 500):
        for secret in page["items"]:
            listed.append(secret["metadata"]["name"])
            if secret["data"] != content(listed[-1]):
                raise Failure(f"the Secret {listed[-1]} has other data than was written")
    if listed != names:
        raise Failure(f"the list has {len(listed)} Secrets that are not the {len(names)} written ones")
    print(f"ok: the list has all {len(names)} Secrets with their data")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("step", choices=["fill", "verify"])
    parser.add_argument("--server", required=True)
    parser.add_argument("--directory", type=Path, required=True)
    parser.add_argument("--members", required=True)
    options = parser.parse_args()
    members = options.members.split(",")
    quota = metric(options.directory, members[0], "etcd_server_quota_backend_bytes")
    names = [f"release-{number:05}" for number in range(math.ceil(quota * 4 / 5 / SECRET_BYTES))]
    step = fill if options.step == "fill" else verify
    step(Api(options.server, options.directory / "pki"), names)
    for member in members:
        if metric(options.directory, member, "metastore_message_memory_refusals_total"):
            raise Failure(f"{member} has refused requests for lack of memory")
    streams = sum(metric(options.directory, member, 'grpc_server_started_total{grpc_method="RangeStream"') for member in members)
    print(f"ok: no member has refused a request; {streams:.0f} lists have used RangeStream")


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"FAILED  {failure}")
