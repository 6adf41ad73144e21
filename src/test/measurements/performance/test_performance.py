"""Tests what a smoke run cannot see: the verdicts of the report, the turns of the products, and that the relay delays and breaks."""

import contextlib
import io
import os
import socket
import tempfile
import time
import unittest
from pathlib import Path
from unittest import mock

import main
import ordinary
import production
import speed
from cluster import Cluster, Setup, Timing
from members import Failure
from relay import Relay
from report import Report, Row, cell


class WarmthTest(unittest.TestCase):
    def measure(self, *shares):
        cluster = mock.Mock()
        with mock.patch("load.windows", side_effect=[{9: mock.Mock(compiling=share)} for share in shares]):
            return production.between(cluster, (4, 9), "-fanout", attempts=3).compiling, cluster.note

    def test_a_load_is_repeated_until_the_compilers_are_done(self):
        share, note = self.measure(0.3, 0.01)
        self.assertEqual(share, 0.01)
        note.assert_not_called()

    def test_a_figure_that_stays_cold_says_so(self):
        _, note = self.measure(0.3, 0.2, 0.1)
        self.assertIn("still had 10%", note.call_args.args[0])


class OptionsTest(unittest.TestCase):
    def test_a_mistake_is_named(self):
        for words, message in ("--history --small", "only one of"), ("--size 4gb", "such as 256, 4KiB or 16GB"):
            with self.subTest(words), contextlib.redirect_stderr(io.StringIO()) as printed:
                with self.assertRaises(SystemExit):
                    main.choose(main.parser().parse_args(["--etcd=e", "--load=l", *words.split()]))
                self.assertIn(message, printed.getvalue())


class CellTest(unittest.TestCase):
    def test_a_ratio_is_that_of_the_medians(self) -> None:
        self.assertEqual(cell([9000, 100, 3600], [2000], "≥ 1.7 ×"), "**1.80 ×** 3,600 (100 to 9,000); goal ≥ 1.7 × met")
        self.assertEqual(cell([30], [40, 50, 90], "≤ 0.5 ×"), "**0.60 ×** 30; goal ≤ 0.5 × MISSED")

    def test_turns_in_pairs_give_an_interval_that_a_slow_machine_does_not_widen(self) -> None:
        self.assertEqual(cell([20, 40, 80], [10, 20, 40], "≥ 1.9 ×"), "**2.00 ×** [2.00 to 2.00] 40 (20 to 80); goal ≥ 1.9 × met")
        self.assertEqual(cell([10, 20, 40], [10, 10, 10], "≥ 1.9 ×"),
                         "**2.00 ×** [0.36 to 11.18] 20 (10 to 40); goal ≥ 1.9 × within the noise")

    def test_an_absolute_goal_ignores_etcd(self) -> None:
        self.assertEqual(cell([60], [120], "≤ 50"), "**0.50 ×** 60; goal ≤ 50 MISSED")

    def test_a_ratio_has_no_verdict_without_etcd(self) -> None:
        self.assertEqual(cell([60], [], "≥ 1.7 ×"), "60")

    def test_a_goal_inside_the_interval_has_no_verdict(self) -> None:
        self.assertEqual(cell([9], [10], "≤ 1 ×", (0.7, 1.2)), "**0.90 ×** [0.70 to 1.20] 9; goal ≤ 1 × within the noise")
        self.assertEqual(cell([9], [10], "≤ 1 ×", (0.85, 0.95)), "**0.90 ×** [0.85 to 0.95] 9; goal ≤ 1 × met")


class ManualTest(unittest.TestCase):
    def test_its_table_has_medians_and_ratios_and_leaves_the_rest_to_the_report(self) -> None:
        with tempfile.TemporaryDirectory() as scratch, mock.patch.object(Report, "say"):
            report = Report(Path(scratch, "report"), [Row("rate", "Rate", "≥ 2 ×"), Row("failed", "Failed", "≤ 0"), Row("cpu", "CPU", detail=True)])
            for key in report.rows:
                for product, value in ("memory", 1400), ("memory", 1600), ("etcd", 1000):
                    report.add(product, key, value)
            report.note("leader changed")
        self.assertEqual(report.manual_table().splitlines(),
                         ["| | etcd | Memory engine |", "|---|---|---|", "| Rate | 1,000 | 1,500 (1.50 ×) |", "| Failed | 1,000 | 1,500 |"])
        self.assertIn("| CPU |", report.markdown())
        self.assertIn("- leader changed", report.markdown())


class IntervalTest(unittest.TestCase):
    def test_a_p99_is_that_of_all_requests_and_not_a_mean_of_the_turns(self) -> None:
        self.assertEqual(ordinary.quantile(0.99)([ordinary.Turn([1] * 98 + [50] * 2, 0), *[ordinary.Turn([1] * 100, 0)] * 3]), 1)

    def test_a_machine_that_slows_both_products_alike_does_not_widen_it(self) -> None:
        etcd = [ordinary.Turn([2 * slowness] * 10, 0) for slowness in range(1, 9)]
        own = [ordinary.Turn([slowness] * 10, 0) for slowness in range(1, 9)]
        self.assertEqual(ordinary.interval(ordinary.quantile(0.5), own, etcd), (0.5, 0.5))

    def test_a_figure_that_one_turn_decides_is_uncertain(self) -> None:
        steady = [ordinary.Turn([1] * 100, 0)] * 10
        self.assertEqual(ordinary.interval(ordinary.quantile(0.99), [*steady[1:], ordinary.Turn([9] * 100, 0)], steady), (1, 9))


class TurnsTest(unittest.TestCase):
    def test_products_take_each_step_in_turn_and_are_suspended_in_between_also_after_a_failure(self) -> None:
        clusters, seen = [], []

        def start(cluster: Cluster) -> None:
            clusters.append(cluster)
            cluster.new_member().start(["sleep", 600], dict(os.environ))
            if cluster.product == "etcd":
                raise Failure("broken")

        def look(cluster: Cluster) -> None:
            own = cluster.members[0].pid()
            other = next(each for each in clusters if each is not cluster).members[0].pid()
            os.waitid(os.P_PID, other, os.WSTOPPED | os.WNOWAIT)
            seen.append((cluster.product, "(stopped)" in Path(f"/proc/{own}/status").read_text()))

        with (tempfile.TemporaryDirectory() as scratch, mock.patch.object(Report, "say"),
              mock.patch.object(Cluster, "status", return_value={})):
            report = Report(Path(scratch, "report"), [])
            setup = Setup(Path(), Path(), Path(), Path(scratch), Timing())
            speed.in_turn(setup, report, ["etcd", "memory"], [("start", start), ("look", look)])
        self.assertEqual(seen, [("etcd", False), ("memory", False)])
        self.assertEqual(report.failures, ["etcd: start: broken"])


class RelayTest(unittest.TestCase):
    def test_it_delays_both_directions_and_breaks(self) -> None:
        with socket.create_server(("127.0.0.1", 0)) as server, contextlib.closing(Relay(0.1)) as relay:
            port = int(relay.to(f"127.0.0.1:{server.getsockname()[1]}").split(":")[1])
            relay.break_at = 8
            with socket.create_connection(("127.0.0.1", port), 30) as client, server.accept()[0] as served:
                begun = time.monotonic()
                client.sendall(b"ping")
                served.sendall(served.recv(4))
                self.assertEqual(client.recv(4), b"ping")
                self.assertGreaterEqual(time.monotonic() - begun, 0.1)
                self.assertEqual(client.recv(4), b"")

    def test_a_redirection_breaks_connections_and_moves_the_address(self) -> None:
        with (socket.create_server(("127.0.0.1", 0)) as old, socket.create_server(("127.0.0.1", 0)) as new,
              contextlib.closing(Relay(0)) as relay):
            own = relay.to(f"127.0.0.1:{old.getsockname()[1]}")
            address = ("127.0.0.1", int(own.split(":")[1]))
            with socket.create_connection(address, 30) as client, old.accept()[0]:
                relay.redirect({own: None})
                self.assertEqual(client.recv(4), b"")
            with socket.create_connection(address, 30) as client:
                self.assertEqual(client.recv(4), b"")
            relay.redirect({own: f"127.0.0.1:{new.getsockname()[1]}"})
            with socket.create_connection(address, 30) as client, new.accept()[0] as served:
                client.sendall(b"ping")
                self.assertEqual(served.recv(4), b"ping")


if __name__ == "__main__":
    unittest.main()
