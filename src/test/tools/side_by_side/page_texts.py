"""The sentences of the page about performance, with the heads of its tables."""

HEADER = """\
# Performance

This page compares MetaStore with etcd. Both were measured in the same run on the same machine, which also ran the
load tool. The ratios are meaningful. The absolute numbers depend on the machine.

{facts}

Values have 256 bytes unless stated otherwise. All servers write to the same disk and wait for it. Each round starts a new
etcd cluster, then a MetaStore cluster with each storage engine, and runs the same tests. The first requests of new processes
are in a separate row. All other tests start with a warm-up. The numbers are medians of {rounds}. etcd's load tool sends
requests as fast as possible. For tests at a fixed rate, `metastore bench` measures latencies from the time a
request was due.

To generate this page, run:

```sh
{command}
```

No other programs should use the machine at the same time. With `--results DIRECTORY`, you can interrupt a run and continue it
later. `--only one`, `three` or `growth` and `--engines` run parts of it. See `src/test/tools/side-by-side.sh --help`.
"""

RATIOS = """\
The figures are ratios of MetaStore to etcd. For requests per second, higher is better; for everything else, lower is
better. The lowest and highest ratios of a round are in parentheses. "At most" is the ratio that a server without any CPU
time would reach, because the load tool needs the processors too. "Leaves" is the server CPU time per request that would be
sufficient for the goal.

| work | engine | requests per second | p50 | p99 | server CPU per request | at most | goal | leaves |
| --- | --- | --- | --- | --- | --- | --- | --- | --- |
"""

ABSOLUTE = """\
The same results in absolute numbers. Server CPU is the total of all members.

| work | | requests per second | p50 | p99 | server CPU per request |
| --- | --- | --- | --- | --- | --- |
"""

PACED = """\
Latencies at a fixed rate with 100 clients. Unless stated otherwise, the rate is half of etcd's maximum above. Under full
load, latencies mainly show the length of the queue; these show how quickly a cluster responds.

| work | | requests per second | p50 | p99 | server CPU per request |
| --- | --- | --- | --- | --- | --- |
"""

MEMORY = """\
## Resident memory

Total of all members. "End" is before the test with large values.

| cluster | when | etcd | memory engine | ratio | RocksDB engine | ratio |
| --- | --- | --- | --- | --- | --- | --- |
"""
