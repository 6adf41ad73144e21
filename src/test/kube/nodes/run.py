#!/usr/bin/env python3
"""Runs cases in a lab with four workers, and goes on after one that fails. ../nodes.sh starts it."""
import argparse
import pathlib
import sys
import time
import traceback

KUBE = pathlib.Path(__file__).resolve().parents[1]
sys.path += [str(KUBE / "lab"), str(KUBE / "operator"), str(KUBE)]

import access_cases
import change_cases
import harm_cases
import loss_cases
import operator_cases
import status_cases
from fixture import Fixture
from lab import Lab

CASES = {case.__name__.replace("_", "-"): case
         for module in (operator_cases, status_cases, change_cases, access_cases, loss_cases, harm_cases)
         for case in module.CASES}


def passes(name, fixture):
    print(f"--  {name}", flush=True)
    began = time.monotonic()
    try:
        with fixture:
            CASES[name](fixture)
    except Exception:  # noqa: BLE001 - whatever ends one case must not end the others
        traceback.print_exc(file=sys.stdout)
        print(f"FAILED {name} after {time.monotonic() - began:.0f} s", flush=True)
        return False
    print(f"ok  {name} in {time.monotonic() - began:.0f} s", flush=True)
    return True


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory")
    parser.add_argument("cases", nargs="*")
    parser.add_argument("--list", action="store_true")
    parser.add_argument("--shared", default="shop", help="name of the cluster that cases share")
    options = parser.parse_intermixed_args()
    if unknown := set(options.cases) - set(CASES):
        parser.error(f"unknown cases: {', '.join(unknown)}; see --list")
    if options.list:
        for name, case in CASES.items():
            print(f"{name:22} {case.__doc__}")
        return
    lab = Lab(options.directory)
    names = options.cases or list(CASES)
    failed = [name for name in names if not passes(name, Fixture(lab, options.shared))]
    print(f"{len(names) - len(failed)} of {len(names)} cases passed")
    if failed:
        sys.exit(f"to repeat the others: src/test/kube/nodes.sh {' '.join(failed)}")


if __name__ == "__main__":
    main()
