"""Somebody who finds an accident in the list, takes it back, and does what the command prints."""

import datetime
import json
import re
import shlex
import subprocess

from client import Failure
from cluster import PATIENCE_SECONDS
from colleague import MANAGER, PREFIX
from shop import run

# What lies closer to an accident may be asked about.
NEAR_SECONDS = 5
# A store and a backup know times to the second.
CLOCK_SECONDS = 1


class OnCall:
    def __init__(self, options, cases):
        self.options = options
        self.cases = cases
        backup = [f"--backup={options.directory}/backup"] if options.backup else []
        listed = self.metastore("list", "history", "-A", "--since=1h", "--write-out=json", *backup)
        if listed.returncode != 0:
            raise Failure(f"there is no list: {listed.stderr}")
        self.rows = [json.loads(line) for line in listed.stdout.splitlines()]

    def metastore(self, log, *arguments):
        command = [self.options.launcher, *arguments]
        result = subprocess.run(command, input="", capture_output=True, text=True, timeout=PATIENCE_SECONDS, check=False)
        with open(self.options.directory / f"{log}.log", "a") as file:
            file.write(f"$ {shlex.join(command)}\n{result.stdout}{result.stderr}")
        return result

    def choose_row(self, case):
        """By what one remembers of a command: when it ran, where, and what it was. Of several such rows, the largest."""
        began, ended = case.span
        rows = [
            row
            for row in self.rows
            if began - 2 * CLOCK_SECONDS <= datetime.datetime.fromisoformat(row["time"]).timestamp() <= ended + 2 * CLOCK_SECONDS
            and case.harmed.name in row["namespaces"]
            and re.search(case.mistake.words, row["what"])
            and row.get("manager") != MANAGER
        ]
        if not rows:
            raise Failure("the list has no row for it")
        return max(rows, key=lambda row: row["deleted"] + row["changed"] + row["created"])

    def take_back(self, case):
        """Runs the printed deletions. Returns the restart, if it is asked for, because cases share it."""
        name = case.harmed.name
        command = [*shlex.split(self.choose_row(case)["command"]), "--yes"]
        result = self.metastore(name, *command)
        if questions := re.findall(r"(?m)^\? (\S+)", result.stdout):
            case.questions = questions
            command += [word for key in questions for word in (self.answer(case, key), key)]
            result = self.metastore(name, *command)
        if case.contested:
            key = f"/registry/configmaps/{case.harmed.front.name}/{case.contested}"
            if result.returncode == 0 or not re.search(f"(?m)^! {key} ", result.stdout):
                raise Failure(f"{key} is no conflict")
            result = self.metastore(name, *command, "--without", key)
        if result.returncode != 0:
            raise Failure(f"exit code {result.returncode}: {result.stderr.strip()}")
        for deletion in re.findall(r"(?m)^\s*(kubectl .*\bdelete .*)", result.stderr):
            run("sh", "-c", deletion)
        return re.findall(r"kubectl .*kube-controller-manager.*", result.stderr)[-1:]

    def answer(self, case, key):
        """Says whether a key belongs to the accident. Fails if undo should have known."""
        home = next((other for other in self.cases for shop in other.both if shop.name in key), None)
        if not home:
            raise Failure(f"it asks about {key}, which nobody has touched")
        name = key.split("/")[-1]
        chore = next((chore for chores in home.chores.values() for chore in chores if name.startswith(chore.name)), None)
        began, ended = chore.span if chore else home.span
        is_near = max(began - case.span[1], case.span[0] - ended) <= NEAR_SECONDS + CLOCK_SECONDS
        if not is_near and not (self.options.encrypted and key.startswith("/registry/secrets/")):
            raise Failure(f"it asks about {key}, which is neither encrypted nor near in time")
        return "--with" if case.harmed.name in key and not name.startswith(PREFIX) else "--without"
