"""Plants tests that would run nowhere in a copy of the repository's files. The check must name each."""

import unittest

import orphans

UNIT = "service/src/test/java/"
SCENARIO = "src/test/java/"


def java(above: str = "", method: str = "void works()", annotation: str = "", kind: str = "final class Planted") -> str:
    return f"{above}\n{kind} {{\n    @Test\n    {annotation}\n    {method} {{}}\n}}\n"


ORPHANS = {
    UNIT + "WrongName.java": java(),
    UNIT + "DisabledTest.java": java("@Disabled"),
    UNIT + "ConditionTest.java": java('@EnabledIfSystemProperty(named = "a", matches = "b")'),
    UNIT + "MacTest.java": java(annotation="@EnabledOnOs(OS.MAC)"),
    UNIT + "AssumingTest.java": java("import static org.junit.jupiter.api.Assumptions.assumeTrue;"),
    UNIT + "PrivateTest.java": java(method="private void works()"),
    UNIT + "ReturningTest.java": java(method="int works()"),
    UNIT + "InnerTest.java": "final class InnerTest {\n    static class Inner {\n        @Test\n        void works() {}\n    }\n}\n",
    UNIT + "LonelyContract.java": java(kind="abstract class LonelyContract"),
    UNIT + "FullTest.java": java(method="void works() { if (FULL)"),
    "client/src/test/java/NoFailsafeIT.java": java(),
    "operator/src/test/java/LeftOutIT.java": java('@Tag("left-out")'),
    SCENARIO + "NoSurefireTest.java": java(),
    SCENARIO + "EtcdOnlyIT.java": java('@Tag("s3")\n@OnCluster(products = Product.ETCD)'),
    UNIT + "LeftOutTest.java": java('@Tag("left-out")\n@Tag("long")'),
    SCENARIO + "OwnClusterIT.java": java(method="void works(Launcher launcher)"),
    SCENARIO + "LeftOutIT.java": java('@Tag("left-out")'),
    SCENARIO + "LeftOutMethodIT.java": java(annotation='@Tag("left-out")'),
    "src/test/go/kubeload/planted_test.go": "func TestIt(t *testing.T) {}",
    "src/test/go/soak/wrong_name.go": "func TestIt(t *testing.T) {}",
    "src/test/go/soak/skipping_test.go": "func TestIt(t *testing.T) { t.Skip() }",
    "src/test/console/wrong-name.js": "test('it', () => {});",
    "src/test/console/skipping.test.js": "test.skip('it', () => {});",
    "src/test/checks/test_planted.py": "class It:\n    def test_it(self): pass\nunittest.main()",
    "src/test/checks/planted.sh": "exit 1",
}

RUNNING = {
    UNIT + "PlainTest.java": java('@Tag("long")'),
    UNIT + "SlowTest.java": java('@Tag("slow")'),
    UNIT + "UsedContract.java": java(kind="abstract class UsedContract"),
    UNIT + "HeirTest.java": "final class HeirTest extends UsedContract {}",
    SCENARIO + "PlainIT.java": java(),
    SCENARIO + "LongIT.java": java('@Tag("long")'),
    "src/test/go/soak/plain_test.go": "func TestIt(t *testing.T) {}",
    "src/test/console/plain.test.js": "test('it', () => {});",
}


class OrphansTest(unittest.TestCase):
    def setUp(self) -> None:
        self.tree = orphans.read_tree()

    def replace(self, path: str, old: str, new: str) -> None:
        self.assertIn(old, self.tree[path])
        self.tree[path] = self.tree[path].replace(old, new)

    def test_each_planted_orphan_is_named_and_no_test_that_runs(self) -> None:
        self.tree |= ORPHANS | RUNNING
        self.replace("pom.xml", "<tests.without>real-time", "<tests.without>left-out,real-time")
        self.replace("operator/pom.xml", "<operator.without>none()", "<operator.without>left-out,none()")
        named = {problem.partition(":")[0] for problem in orphans.orphans(self.tree)}
        self.assertEqual(named & (ORPHANS | RUNNING).keys(), set(ORPHANS))

    def test_what_a_gate_drops_is_named(self) -> None:
        self.replace(".ci/long", "end_to_end long", "end_to_end misspelt -Dit.test=GrowthIT")
        self.replace(".ci/long", "short_lived src/test/checks/traces.sh", "# src/test/checks/traces.sh")
        self.replace(".ci/run", "unit_tests real-time,slow,", "unit_tests ")
        found = "\n".join(orphans.orphans(self.tree))
        for expected in ("DivergenceRepairIT.java", "the tag misspelt selects no test", "select by tags alone", "traces.sh",
                         "/StandbyTest.java"):
            self.assertIn(expected, found)


if __name__ == "__main__":
    unittest.main()
