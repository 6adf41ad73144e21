"""Writes large values with aetcd and a password, until a call fails. Prints a line for each round.

    client.py HOST PORT CA_FILE USER PASSWORD
"""

import asyncio
import functools
import sys
from pathlib import Path

import aetcd
import grpc


async def main(host: str, port: str, authority: str, user: str, password: str) -> None:
    # aetcd has no option for TLS.
    aetcd.rpc.insecure_channel = functools.partial(
        grpc.aio.secure_channel, credentials=grpc.ssl_channel_credentials(Path(authority).read_bytes()))
    async with aetcd.Client(host, int(port), user, password, timeout=60) as client:
        lease = await client.lease(30)
        while True:
            written = await client.put(b"python", b"x" * 300_000, lease=lease)
            if (await client.get(b"python")).mod_revision != written.header.revision:
                sys.exit("a read is stale")
            await lease.refresh()
            print("round", flush=True)
            await asyncio.sleep(0.3)


asyncio.run(main(*sys.argv[1:]))
