"""Shows that the check can fail. Needs a member, whose port is in ABUSE_PORT."""

import contextlib
import io
import os
import subprocess
import time
import unittest
from collections.abc import Callable
from unittest import mock

import check
import http2
import kinds

PORT = int(os.environ["ABUSE_PORT"])


def throws(port: int, running: Callable[[], bool]) -> None:
    raise RuntimeError("planted")


def returns(port: int, running: Callable[[], bool]) -> None:
    pass


def only_connects(port: int, running: Callable[[], bool]) -> None:
    with kinds.connect(port, http2.start()):
        while running():
            time.sleep(0.1)


def throws_in_the_end(port: int, running: Callable[[], bool]) -> None:
    kinds.churn(port, running)
    throws(port, running)


class CheckTest(unittest.TestCase):
    def harm(self, abuser: Callable[[int, Callable[[], bool]], None], *together: str) -> str:
        with (mock.patch.dict(kinds.KINDS, dict.fromkeys(together, abuser)),
              contextlib.redirect_stderr(io.StringIO()),
              self.assertRaises(check.Harm) as raised):
            check.check(together, PORT)
        return str(raised.exception)

    def test_an_abuser_that_throws_at_once_fails_each_kind(self) -> None:
        for kind in kinds.KINDS:
            self.assertEqual(self.harm(throws, kind), f"{kind}: the abuser has ended with 1")

    def test_an_abuser_that_returns_at_once_fails(self) -> None:
        self.assertEqual(self.harm(returns, "watchers"), "watchers: the abuser has ended with 1")

    def test_an_abuser_that_throws_in_the_end_fails(self) -> None:
        self.assertIn("the abuser has ended with 1", self.harm(throws_in_the_end, "connections that come and go"))

    @mock.patch.object(check, "SIGN_SECONDS_MAX", 1)
    def test_an_abuser_that_does_no_harm_fails_each_kind(self) -> None:
        harm = "; " + self.harm(only_connects, *kinds.KINDS)
        self.assertEqual([kind for kind in kinds.KINDS if f"; {kind}: " not in harm], [])

    @mock.patch.object(check, "attempt", lambda *_: ([300.0] * 20, 0))
    def test_others_may_wait_as_long_as_on_etcd(self) -> None:
        with mock.patch.object(check, "p99_on_etcd", return_value=300):
            self.assertIn("300 ms on etcd", check.check(["pings"], PORT, True))
        with mock.patch.object(check, "p99_on_etcd", return_value=299), self.assertRaisesRegex(check.Harm, "more than 299 ms"):
            check.check(["pings"], PORT, True)

    @mock.patch.object(check, "p99_on_etcd", lambda _: 0)
    def test_a_slow_attempt_fails_unless_the_machine_stood_still(self) -> None:
        one_slow_call, slow, fast = [1.0] * 19 + [900.0], [1001.0] * 20, ([100.0] * 20, 0)
        for strict, millis, warm_up, stood in (False, slow, [], 500), (True, one_slow_call, [fast], 50):
            with (mock.patch.object(check, "attempt", side_effect=[*warm_up, (millis, stood - 1), fast]),
                  self.assertRaisesRegex(check.Harm, "waited more than.*attempt 1")):
                check.check(["pings"], PORT, strict)
            with contextlib.redirect_stdout(io.StringIO()) as said:
                with mock.patch.object(check, "attempt", side_effect=[*warm_up, (millis, stood), fast]):
                    self.assertIn("attempt 2", check.check(["pings"], PORT, strict))
                with mock.patch.object(check, "attempt", return_value=(millis, stood)), self.assertRaisesRegex(check.Harm, "attempt 5"):
                    check.check(["pings"], PORT, strict)
            self.assertRegex(said.getvalue(), f"^repeating pings, because .* stood still for {stood} ms")

    def test_a_standstill_of_the_process_is_measured(self) -> None:
        with check.Standstill() as standstill:
            subprocess.run(["sh", "-c", "kill -STOP $PPID; sleep 1; kill -CONT $PPID"], check=True)
        self.assertGreater(standstill.millis, 500)


if __name__ == "__main__":
    unittest.main()
