"""A tenant moves away and back below Patroni, and below clients in Python and Node.js. All sign in with a password.
pool.sh runs it in a mount namespace.

    pool_clients.py ETCD_DIRECTORY CLIENTS_DIRECTORY
"""

import json
import signal
import sys
import time
from pathlib import Path

import sites
from cluster import Setup, output
from members import Member, free_address
from pool import DOMAIN, Pool, name_hosts, running_pool
from report import Report
from scenario import Step
from sites import expect, until

CLIENTS, PROGRAMS = Path(sys.argv[2]), Path(__file__).parent / "pool-clients"
HOST, PASSWORD = f"shop.{DOMAIN}", "secret"
# Longer than Patroni's leader key lasts without being renewed.
TTL_SECONDS, WATCHED_SECONDS = 30, 35


def patroni_command(pool: Pool) -> list[object]:
    """It takes the members from the member list, as it does by default."""
    rest, database = free_address(pool.clusters["a"].ports), free_address(pool.clusters["a"].ports)
    (pool.directory / "patroni.json").write_text(json.dumps({
        "scope": "db", "name": "one", "restapi": {"listen": rest},
        "etcd3": {"hosts": f"{HOST}:{pool.port}", "protocol": "https", "cacert": f"{pool.files}/ca.crt", "username": "root", "password": PASSWORD},
        "bootstrap": {"dcs": {"ttl": TTL_SECONDS}},
        "postgresql": {"listen": database, "connect_address": database, "data_dir": f"{pool.directory}/postgres",
                       "bin_dir": str(max(Path("/usr/lib/postgresql").glob("*/bin"))), "pgpass": f"{pool.directory}/pgpass",
                       "parameters": {"unix_socket_directories": str(pool.directory)},
                       "authentication": {"superuser": {"username": "postgres"}, "replication": {"username": "replicator"}}}}))
    # PostgreSQL does not run as root. All its processes end with the first one in their namespace.
    return ["unshare", "--user", "--map-user=65534", "--pid", "--kill-child", "--mount-proc",
            CLIENTS / "bin/patroni", pool.directory / "patroni.json"]


def go_on(*clients: Member) -> None:
    for client in clients:
        rounds = client.log.read_text().count("round")
        until(f"{client.name} goes on", lambda client=client, rounds=rounds: client.pid() and client.log.read_text().count("round") > rounds + 2)


def work(setup: Setup, report: Report) -> None:
    name_hosts(setup.scratch, "shop")
    with running_pool(setup, report, ("memory", "rocksdb"), 3) as pool:
        (pool.directory / "password").write_text(PASSWORD)
        pool.run("tenant", "add", "shop", "--host", HOST, "--root-password-file", pool.directory / "password", "--cluster", "a")
        # The first cluster gets a higher term than the second.
        first = pool.clusters["a"]
        leader = first.leader_first()
        first.etcdctl("move-leader", f"{first.status(leader[1])['header']['member_id']:x}", at=leader[0])
        authority = pool.files / "ca.crt"
        etcdctl = [setup.etcd / "etcdctl", "--endpoints", pool.url("shop"), "--cacert", authority, "--user", f"root:{PASSWORD}"]

        def leader_key() -> list[object]:
            return json.loads(output([*etcdctl, "get", "/service/db/leader", "-w", "json"])).get("kvs", [])

        with pool.beside("holder", *etcdctl, "lock", "gate") as holder, pool.beside("patroni", *patroni_command(pool)) as patroni:
            until("Patroni leads, and the lock is held", lambda: patroni.pid() and leader_key() and "gate/" in holder.log.read_text())
            with pool.beside("python", CLIENTS / "bin/python", PROGRAMS / "client.py", HOST, pool.port, authority, "root", PASSWORD) as python, \
                    pool.beside("node", "env", f"NODE_PATH={CLIENTS}/node_modules", "node", PROGRAMS / "client.cjs", pool.url("shop"),
                                authority, "root", PASSWORD) as node:
                go_on(python, node)
                key = leader_key()
                for to in "b", "a":
                    with Step(f"the move to {to} fails no call, and Patroni keeps its leader"):
                        pool.run(*pool.moving("shop", "--to", to))
                        go_on(python, node)
                        if to == "b":
                            holder.send(signal.SIGINT)
                            until("the call that has waited for the lock gets it", lambda: node.pid() and "locked" in node.log.read_text())
                        time.sleep(WATCHED_SECONDS)
                        expect("the leader key", patroni.pid() and leader_key(), key)
                go_on(python, node)
            expect("Patroni's complaints", [line for line in patroni.log.read_text().splitlines() if "demot" in line or "stale" in line.lower()], [])


if __name__ == "__main__":
    sites.run("pool-clients", [], Path(sys.argv[1]), work)
