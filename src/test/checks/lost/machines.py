"""Machines with the Debian package, inside the namespaces that lost.sh has made.

They share a bridge. Each has its own name, network namespace, /etc/metastore, /var/lib/metastore and /var/lib/metastore-backup.
"""

import os
import shutil
import subprocess
from collections.abc import Collection, Sequence
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from manual import REPOSITORY
from members import Failure

# The administrator's own machine.
DESK = "desk"
ADDRESSES = {"m1": "10.0.0.1", "m2": "10.0.0.2", "m3": "10.0.0.3", "backup": "10.0.0.4", "s1": "10.0.1.1", "cp1": "10.0.1.2", DESK: "10.0.2.1"}
LOGS = Path(os.environ["LOGS"]).resolve()
SYSTEMCTL = REPOSITORY / "src/test/checks/lost/systemctl.sh"
SCP = REPOSITORY / "src/test/checks/lost/scp.sh"
# The working directory of all commands.
HOME = Path("/run/lost")
DISKS = Path("/run/disks")
COMMAND_SECONDS_MAX = 300


def shell(script: str) -> None:
    subprocess.run(["bash", "-euc", script], cwd=REPOSITORY, check=True)


def create() -> None:
    if os.getpid() != 1:
        raise Failure("start this with lost.sh, which gives it namespaces of its own")
    shutil.rmtree(LOGS, ignore_errors=True)
    LOGS.mkdir(parents=True)
    shell(f"""
        ip link set lo up
        ip link add switch address 02:00:00:00:00:01 type bridge
        ip address add 10.0.2.2/16 dev switch
        ip link set switch up
        # Hardly any of this size is used, but the members' quota must fit into it.
        mount -t tmpfs -o mode=755,size=32g tmpfs /run
        for directory in /etc /usr/lib/systemd /var/lib /var/cache /var/log; do
            layer=/run/layers$directory
            mkdir -p $layer/changes $layer/work
            mount -t overlay overlay -o lowerdir=$directory,upperdir=$layer/changes,workdir=$layer/work $directory
        done
        sh deploy/debian/postinst configure
        mkdir -p {HOME}/bin /etc/metastore /run/systemd/system /usr/lib/systemd/system
        cp deploy/debian/*.service /usr/lib/systemd/system
        ln -s "$PWD/metastore" {HOME}/bin/metastore
        ln -s "{SYSTEMCTL}" {HOME}/bin/systemctl
        ln -s "{SCP}" {HOME}/bin/scp
        echo 127.0.0.1 localhost >/etc/hosts""")
    for name, address in ADDRESSES.items():
        shell(f"""
            ip netns add {name}
            ip link add to-{name} type veth peer name eth0 netns {name}
            ip link set to-{name} master switch up
            ip -n {name} address add {address}/16 dev eth0
            ip -n {name} link set eth0 up
            ip -n {name} link set lo up
            echo {address} {name} >>/etc/hosts
            mkdir -p {settings(name)} {DISKS}/{name}/lib
            cp deploy/debian/metastore.yaml deploy/debian/{{backup,standby}}.env {settings(name)}
            install -d -o metastore -g metastore -m 700 {DISKS}/{name}/backup
            chown --reference /var/lib/metastore {DISKS}/{name}/lib""")
    os.environ.update(PATH=f"{HOME}/bin:{os.environ['PATH']}", LOGS=str(LOGS), AWS_EC2_METADATA_DISABLED="true")


def settings(machine: str) -> Path:
    """Its /etc/metastore."""
    return DISKS / machine / "etc"


def latest_log(machine: str) -> str:
    """That of its member since the last start."""
    return (LOGS / f"{machine}-metastore.log").read_text().rpartition("--- start")[2]


def run(machine: str, script: str, codes: Collection[int] = (0,)) -> str:
    """Runs a script as root until a command fails, and returns its output and its errors."""
    entering = f"""
        hostname {machine}
        mount --bind {settings(machine)} /etc/metastore
        mount --bind {DISKS}/{machine}/lib /var/lib/metastore
        mount --bind {DISKS}/{machine}/backup /var/lib/metastore-backup
        """
    namespaces = ["nsenter", f"--net=/run/netns/{machine}", "unshare", "--mount", "--uts"]
    ended = subprocess.run([*namespaces, "bash", "-euo", "pipefail", "-c", entering + script], cwd=HOME, text=True,
                           stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=COMMAND_SECONDS_MAX, check=False)
    record = f"=== on {machine}, exit code {ended.returncode}:\n{script.strip()}\n---\n{ended.stdout}"
    with (LOGS / "commands.log").open("a") as log:
        log.write(record)
    if ended.returncode not in codes:
        raise Failure(record)
    return ended.stdout


def run_together(machines: Sequence[str], script: str, codes: Collection[int] = (0,)) -> str:
    with ThreadPoolExecutor(len(machines)) as threads:
        return "".join(threads.map(lambda machine: run(machine, script, codes), machines))
