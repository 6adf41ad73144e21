#!/usr/bin/env python3
"""Fails if a test runs neither in .ci/run nor in .ci/long, or if one of their tags selects nothing.

It reads the sources and needs no build. For Java, it relies on the formatter's indentation. Files that are no checks,
such as measurements, are listed in by-hand.txt."""

import dataclasses
import posixpath
import re
import subprocess
import sys
from collections.abc import Iterator
from pathlib import Path
from xml.etree import ElementTree

Tree = dict[str, str]
"""The text of each file, by its path in the repository."""

GATES = (".ci/run", ".ci/long")
BY_HAND = "src/test/checks/by-hand.txt"
END_TO_END = "src/test"
UNITS = "the unit tests"
SELECTING = {"end_to_end": END_TO_END, "operator_tests": "operator", "unit_tests": UNITS}
NO_TAG = "none()"
SHORT_FORM = r"(?ms)^release_[\w-]+\(\) \{$.*?^}$"

JAVA_TEST = r"@(?:[\w.]+\.)?(?:Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|ArchTest)\b"
JAVA_TAG = r'@(?:[\w.]+\.)?(?:Arch)?Tag\((?:value = )?"?([\w.-]+)'
# The gates run on Linux.
JAVA_SKIP = (r"@(?:[\w.]+\.)?(?!EnabledOnOs\(OS.LINUX\)|DisabledOnOs\(OS.WINDOWS\))(?:Disabled|Enabled|ArchIgnore)\w*"
             r"|\bAssumptions\b|\bTestAbortedException\b")
JAVA_IF_FULL = r'\bif \(!?(?:FULL|Boolean.getBoolean\("tests.full"\))'
OTHER_SKIP = {
    # The gate sets METASTORE=1.
    ".go": r'(?<!"METASTORE"\) != "1" \{\n)^.*\.Skip(?:f|Now)?\(|^//go:build',
    ".js": r"\.(?:skip|todo|only)\(|\b(?:skip|todo|only):",
    ".py": r"^ *@(?:unittest\.)?(?:skip|expectedFailure)|\.skipTest\(",
}


def code(text: str) -> str:
    """A script without its comments and Python's descriptions, each command on one line."""
    return re.sub(r'(?ms)""".*?"""|^\s*(?:#|//)[^\n]*|\\\n', "", text)


def gate_lines(tree: Tree) -> list[str]:
    return [line.strip() for gate in GATES for line in code(tree[gate]).splitlines()]


@dataclasses.dataclass(frozen=True)
class JavaTest:
    name: str
    module: str
    tags: frozenset[str]
    is_unit: bool
    is_built: bool
    only_etcd: bool
    only_metastore: bool
    needs_full: bool


@dataclasses.dataclass(frozen=True)
class Selection:
    """A call of a function of .ci/common.sh that runs Java tests."""

    module: str
    tags: frozenset[str]
    options: str

    def runs(self, test: JavaTest) -> bool:
        on_etcd = "-De2e.products=etcd" in self.options
        excluding = any(tag.startswith("!") and tag[1:] not in test.tags for tag in self.tags)
        return (self.module == (UNITS if test.is_unit else test.module) and test.is_built
                and (excluding or bool(self.tags & (test.tags or {NO_TAG})))
                and not (test.only_metastore if on_etcd else test.only_etcd)
                and (not test.needs_full or "-Dtests.full=true" in self.options))


def selections(tree: Tree) -> list[Selection]:
    calls = (re.match(rf"({'|'.join(SELECTING)}) '?([^ ']+)(.*)", line) for line in gate_lines(tree))
    return [Selection(SELECTING[call[1]], frozenset(call[2].split(",")), call[3]) for call in calls if call]


def runs_in_verify(tree: Tree, test: JavaTest) -> bool:
    """Whether a plain ./mvnw verify runs it, as the pom of its module says."""
    pom = ElementTree.fromstring(tree[f"{test.module}/pom.xml"])
    plugin = "maven-surefire-plugin" if test.is_unit else "maven-failsafe-plugin"
    own = [one for one in pom.iterfind("{*}build/{*}plugins/{*}plugin") if one.findtext("{*}artifactId") == plugin]
    parent = ElementTree.fromstring(tree["pom.xml"])
    inherited = [one for one in parent.iterfind("{*}build//{*}plugin") if one.findtext("{*}artifactId") == plugin]

    def value(name: str) -> str:
        return pom.findtext("{*}properties/{*}" + name, parent.findtext("{*}properties/{*}" + name, ""))

    def resolve(text: str) -> str:
        return re.sub(r"\$\{(.*?)}", lambda name: resolve(value(name[1])), text)

    def setting(*names: str) -> str:
        return ",".join(filter(None, (resolve(one.findtext(".//{*}configuration/{*}" + name, ""))
                                      for one in own + inherited for name in names)))

    by_name = any(one.find(".//{*}configuration/{*}" + name) is not None
                  for one in own + inherited for name in ("includes", "excludes", "test"))
    return (test.is_built and (test.is_unit or bool(own)) and not by_name
            and "true" not in setting("skip", "skipTests", "skipITs") and not setting("groups")
            and not (test.tags or {NO_TAG}) & set(setting("excludedGroups").split(","))
            and not test.only_etcd and not test.needs_full)


def read_java(tree: Tree) -> tuple[list[JavaTest], list[str]]:
    """The tests that JUnit finds, and what is wrong with the others."""
    sources = {path: re.sub(r'(?ms)""".*?"""|^ */\*.*?\*/|^ *//[^\n]*', "", text) for path, text in tree.items()
               if path.endswith(".java") and re.search(r"(^|/)src/(test|fixtures)/", path)}
    parents = {path: set(re.findall(r"\w+", " ".join(re.findall(r"(?m)^[\w ]*class \w+\s+([^{]*)\{", text))))
               for path, text in sources.items()}
    tests: list[JavaTest] = []
    problems: list[str] = []

    def runners(path: str) -> list[str]:
        """The classes that run the tests of a file."""
        name = Path(path).stem
        heirs = [runner for other in parents if other != path and name in parents[other] for runner in runners(other)]
        return heirs if re.search(r"(?m)^(public )?(abstract class|interface) ", sources[path]) else [path, *heirs]

    for path, text in sources.items():
        problems += [f"{path}: {found} can skip a test; use a tag" for found in set(re.findall(JAVA_SKIP, text))]
        methods = [part for part in re.split(r"\n\n", text) if re.search(JAVA_TEST, part)]
        classes = runners(path) if methods else []
        if methods and not classes:
            problems.append(f"{path}: no class inherits its tests")
        for runner in classes:
            place = re.fullmatch(r"(?:(.+)/)?src/test/java/.*(Test|IT)\.java", runner)
            if not place:
                problems.append(f"{runner}: Maven only runs classes in src/test/java whose names end with Test or IT")
                continue
            above = "\n".join(re.split(r"(?m)^[\w ]*(?:class|interface) ", sources[one])[0] for one in (path, runner))
            products = "".join(re.findall(r"products = (\{.*?}|[\w.]+)", above, re.DOTALL))
            for method in methods:
                head = re.search(rf"(?ms)^( *)(?:@[^\n]* )?{JAVA_TEST}.*?^\1(\w[^\n(=]*?)(\w+) ?[(=]", method)
                name = f"{runner}: {head[3] if head else method.strip().splitlines()[0]}"
                if "@ArchTest" not in method and not (head and is_found(head[1], head[2], method)):
                    problems.append(f"{name} must be a void method of the outer class, and neither private nor static")
                tests.append(JavaTest(
                    name, place[1] or END_TO_END, frozenset(re.findall(JAVA_TAG, above + method)), place[2] == "Test",
                    is_built=f"<module>{place[1] or END_TO_END}</module>" in tree["pom.xml"] and (bool(place[1]) or place[2] == "IT"),
                    only_etcd="ETCD" in products and "METASTORE" not in products,
                    only_metastore="METASTORE" in products and "ETCD" not in products,
                    needs_full=bool(re.search(JAVA_IF_FULL, method))))
    return tests, problems


def is_found(indentation: str, modifiers: str, method: str) -> bool:
    """JUnit passes over other methods."""
    words = set(modifiers.split())
    return len(indentation) == 4 and not words & {"private", "static"} and ("void" in words or "@TestFactory" in method)


def java_orphans(tree: Tree) -> Iterator[str]:
    tests, problems = read_java(tree)
    yield from problems
    chosen = selections(tree)
    verifies = any(re.fullmatch(r"\./mvnw( -B| -ntp)* verify", line) for line in gate_lines(tree))
    # Tests that differ only in their names share the answer.
    covered = {kind: any(one.runs(kind) for one in chosen) or verifies and runs_in_verify(tree, kind)
               for kind in {dataclasses.replace(test, name="") for test in tests}}
    for test in tests:
        if not covered[dataclasses.replace(test, name="")]:
            yield f"{test.name} runs in no gate; its tags are {sorted(test.tags)}"
    for test in tests:
        if test.module == END_TO_END and "Launcher launcher" in tree[test.name.partition(":")[0]] and runs_in_verify(tree, test):
            yield f"{test.name} starts members of its own, for which ./mvnw verify has no time; give it the tag real-time"
    for one in chosen:
        for tag in sorted(one.tags):
            if not any(dataclasses.replace(one, tags=frozenset([tag])).runs(test) for test in covered):
                yield f".ci: the tag {tag} selects no test of {one.module}"
    for line in gate_lines(tree):
        if re.search(r"-D(it\.)?test=|-De2e\.storage=", line):
            yield f".ci: select by tags alone in: {line}"


def reached(tree: Tree, roots: list[str]) -> set[str]:
    """The scripts that these name or import, directly or not."""
    found, waiting = set(), list(roots)
    while waiting:
        path = waiting.pop()
        if path in tree and path not in found:
            found.add(path)
            text = code(tree[path])
            names = re.findall(r"(?:\$\{?\w+}?\"?/|\)/)?([\w./-]+\.(?:sh|py|m?js))\b", text)
            if posixpath.basename(path).startswith("test_"):
                # What a unit test names is its data.
                names.clear()
            names += [f"{name}.py" for name in re.findall(r"(?m)^(?:from|import) (\w+)", text)]
            waiting += [posixpath.normpath(posixpath.join(base, name))
                        for name in names for base in (posixpath.dirname(path), END_TO_END, "")]
    return found


def other_orphans(tree: Tree, by_hand: list[str]) -> Iterator[str]:
    run = reached(tree, list(GATES))
    known = run | reached(tree, by_hand)
    modules = [f"src/test/go/{module}/" for line in gate_lines(tree) if line.startswith("go_tests ") for module in line.split()[1:]]
    for path, text in tree.items():
        suffix = Path(path).suffix
        if suffix == ".go" and re.search(r"(?m)^func (Test|Fuzz)\w*\(", text):
            is_compat = posixpath.dirname(path) == "src/test/go/compat" and "src/test/checks/compat.sh" in run
            runs = path.endswith("_test.go") and (is_compat or path.startswith(tuple(modules)))
        elif suffix in (".js", ".mjs") and re.search(r"(?m)^ *(test|it|describe|suite)(\.\w+)?\(", text):
            runs = path.startswith("src/test/console/") and path.endswith(".test.js") and "src/test/console/run.js" in run
        elif suffix == ".py" and re.search(r"(?m)^ *def test", text):
            runs = path in run and "unittest.main()" in text and not re.search(r"(?m)^def test", text)
        else:
            is_script = suffix == ".sh" or text.startswith("#!") or re.search(r"(?m)^if __name__", text)
            if is_script and path.startswith("src/test/") and path not in known:
                yield f"{path}: no gate runs this script; if it is no check, add it to {BY_HAND}"
            continue
        if not runs:
            yield f"{path}: no gate runs its tests"
        if re.search(OTHER_SKIP.get(suffix, OTHER_SKIP[".js"]), text, re.MULTILINE):
            yield f"{path}: it can skip a test"


def missing_classes(tree: Tree) -> Iterator[str]:
    """A short form may name classes, and Maven passes over one that is gone."""
    classes = {Path(path).stem for path in tree if path.endswith(".java")}
    for tests in re.findall(r"\bonly '([^']*)'", "\n".join(gate_lines(tree))):
        names = (test.partition("#")[0] for test in tests.split())
        yield from (f".ci: there is no class {name}" for name in names if name not in classes)


def orphans(tree: Tree) -> list[str]:
    by_hand = code(tree[BY_HAND]).split()
    # The short forms of --release run only a part of what they select, and not every week.
    whole = tree | {gate: re.sub(SHORT_FORM, "", tree[gate]) for gate in GATES}
    problems = [*java_orphans(whole), *other_orphans(whole, by_hand), *missing_classes(tree)]
    return ([f"{BY_HAND}: there is no {path}" for path in by_hand if path not in tree]
            + [problem for problem in problems if problem.partition(":")[0] not in by_hand])


def read_tree() -> Tree:
    root = Path(__file__).resolve().parents[3]
    paths = subprocess.check_output(["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard"], cwd=root, text=True)
    return {path: (root / path).read_text(errors="replace") for path in paths.split("\0")
            if Path(path).suffix in ("", ".go", ".java", ".js", ".mjs", ".py", ".sh", ".txt", ".xml") and (root / path).is_file()}


if __name__ == "__main__":
    sys.exit("\n".join(orphans(read_tree())) or print("every test runs in .ci/run or .ci/long"))
