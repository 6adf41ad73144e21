"""Keeps pairs of equal shops. One of each pair has an accident, while a colleague works in both: before it, beside it and after it.
The accident is found in the list, and taken back with one undo. Then both shops must be equal, and again after their next version.

The accidents follow each other. All other steps are taken together, so that the pairs share the waits and the restart.
"""

import argparse
import collections
import pathlib
import random
import signal
import sys
import time

import colleague
import judge
import likeness
from client import Api, Failure, in_parallel
from cluster import ControllerManager, Namespace
from mistakes import CONFLICTS, MISTAKES
from on_call import CLOCK_SECONDS, NEAR_SECONDS, OnCall
from run import COMMANDS_AT_ONCE, settled
from shop import Shop, Style
from ways import Ways

# After so long, a command is no longer near the one before.
APART_SECONDS = NEAR_SECONDS + 2 * CLOCK_SECONDS
# How long before an accident the colleague may begin to work beside it.
LEAD_SECONDS = 2
ACCIDENTS_PER_CONFLICT = 10


class Case:
    def __init__(self, api, options, number, kind, contested=None):
        self.chance = chance = random.Random(f"{options.seed} {number}")
        self.kind = kind
        self.mistake = MISTAKES[kind]
        self.contested = contested
        tool = self.mistake.tools[(options.seed + number // len(MISTAKES)) % len(self.mistake.tools)]
        helm = vars(options).get(tool)
        style = Style(
            helm=helm,
            server_side=not helm and kind != "prune" and chance.random() < 0.3,
            definition_in_chart=bool(helm) and chance.random() < 0.5,
            retention=chance.choice(["Delete", "Retain"]),
            common_labels=chance.choice([{}, {"env": "production"}]),
        )
        self.harmed, self.twin = self.both = [Shop(api, f"{role}-{number:02}", style, options.directory) for role in ("harmed", "twin")]
        self.chores = {
            phase: [colleague.Chore(self.both, phase, verb, chance) for verb in ("create", "change", "delete")]
            for phase in ("before", "beside", "after")
        }
        self.title = f"{self.harmed.name}: {kind}, installed by {tool}" + (f", with a conflict at {contested}" if contested else "")
        self.span = None
        self.questions = []
        self.faults = []
        self.printed = []

    def create(self):
        for shop in self.both:
            shop.create()
        for chores in self.chores.values():
            for chore in chores:
                chore.prepare()

    def happen(self):
        def make_mistake():
            began = time.time()
            self.mistake.make(self.harmed, self.chance)
            self.span = (began, time.time())

        def at_its_time(step):
            time.sleep(LEAD_SECONDS + step[0])
            step[1]()

        in_parallel(at_its_time, [(0, make_mistake)] + [(chore.delay_seconds, chore.do) for chore in self.chores["beside"]])
        time.sleep(max(0, self.span[1] + APART_SECONDS - LEAD_SECONDS - time.time()))

    def work(self, phase):
        for chore in self.chores[phase]:
            chore.do()
        if phase == "after" and self.contested:
            for shop in self.both:
                colleague.write(shop.front, "ConfigMap", self.contested, "mended by hand", {})

    def attempt(self, step):
        try:
            if not self.faults:
                step(self)
        except Failure as failure:
            self.faults.append(str(failure))

    def upgrade(self):
        for shop in self.both:
            # The colleague now manages the fields of a contested object.
            shop.install([item for item in shop.manifests("2") if item["metadata"]["name"] != self.contested])


def settled_shops(api, cases):
    return settled(api, cases, lambda _: likeness.contents(api, [shop for case in cases for shop in case.both]))


def compare(api, cases, before):
    now = settled_shops(api, cases)
    volumes = {volume["metadata"]["name"]: volume for volume in api.get("/api/v1/persistentvolumes")["items"]}
    for case in cases:
        if not case.faults:
            old, new = before[case.harmed.name], now[case.harmed.name]
            case.faults += likeness.replaced(old, new, case.contested)
            case.faults += judge.wrong_volumes(old, new, volumes)
            case.faults += likeness.differences(case.harmed, case.twin, now)


def have_accidents(api, cases):
    """Returns the objects as they were before."""
    before = settled_shops(api, cases)
    for case in cases:
        case.work("before")
    time.sleep(APART_SECONDS - LEAD_SECONDS)
    for case in cases:
        case.happen()
    time.sleep(LEAD_SECONDS)
    for case in cases:
        case.work("after")
    now = settled_shops(api, cases)
    for case in cases:
        if not likeness.differences(case.harmed, case.twin, now):
            case.faults.append("the accident has done no harm")
    return before


def play(api, cases, manager, options):
    manager.await_garbage_collector()
    before = have_accidents(api, cases)
    if options.backup:
        Ways(options).leave_only_the_backup()
    on_call = OnCall(options, cases)

    def take_back(case):
        case.printed = on_call.take_back(case)

    in_parallel(lambda case: case.attempt(take_back), cases, COMMANDS_AT_ONCE)
    # Those who were not told of a restart must do without it.
    for restarts in (False, True):
        if group := [case for case in cases if not case.faults and bool(case.printed) == restarts]:
            manager.restart_with({command for case in group for command in case.printed})
            compare(api, group, before)
            in_parallel(lambda case: case.attempt(Case.upgrade), group, 2)
            compare(api, group, before)


def report(cases, seconds):
    for case in cases:
        asked = f", {len(case.questions)} questions" if case.questions else ""
        print("FAILED" if case.faults else "ok", case.title + asked, *(f"\n    {fault}" for fault in case.faults))
    good = collections.Counter("conflict" if case.contested else case.kind for case in cases if not case.faults)
    print(f"{good.total()} of {len(cases)} accidents were taken back, in {seconds:.0f} s: {dict(good)}")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    for name, kind in {"server": str, "directory": pathlib.Path, "launcher": str, "helm3": str, "helm4": str, "accidents": int, "seed": int}.items():
        parser.add_argument("--" + name, type=kind, required=True)
    parser.add_argument("--backup", action="store_true")
    parser.add_argument("--encrypted", action="store_true")
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    began = time.monotonic()

    api = Api(options.server, options.directory / "pki")
    kinds = random.Random(options.seed).sample(list(MISTAKES), len(MISTAKES))
    stories = [(kinds[number % len(kinds)], None) for number in range(options.accidents)]
    stories += [CONFLICTS[(options.seed + number) % len(CONFLICTS)] for number in range(options.accidents // ACCIDENTS_PER_CONFLICT)]
    cases = [Case(api, options, number, *story) for number, story in enumerate(stories)]

    # The check of encryption needs a present secret.
    Namespace(api, "kube-system").create("Secret", "bystander")
    # The garbage collector looks for new definitions when it starts, and then only twice a minute.
    in_parallel(Case.create, cases, 2)
    with ControllerManager(api, options.directory) as manager:
        play(api, cases, manager, options)
    report(cases, time.monotonic() - began)
    sys.exit(any(case.faults for case in cases))


if __name__ == "__main__":
    main()
