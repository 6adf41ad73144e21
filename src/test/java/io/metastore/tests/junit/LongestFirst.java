package io.metastore.tests.junit;

import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;

/**
 * Starts the longest scenarios first, so that none of them runs alone at the end. Scenarios on
 * shared clusters come last, because JUnit takes tests from both ends, and these run one at a time.
 */
public final class LongestFirst implements ClassOrderer {
    private static final List<String> LONGEST =
            List.of(
                    "MixedVersionsIT",
                    "HashKvIT",
                    "EtcdBackupIT",
                    "SnapshotInstallIT",
                    "RepairIT",
                    "ManyLeasesIT",
                    "DivergenceIT",
                    "SnapshotIT",
                    "MemberToolsIT",
                    "LogIT");

    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors().sort(Comparator.comparingInt(LongestFirst::rank));
    }

    private static int rank(ClassDescriptor scenario) {
        int found = LONGEST.indexOf(scenario.getTestClass().getSimpleName());
        int others = SideBySide.isOnShared(scenario.getTestClass()) ? 1 : 0;
        if (scenario.getTestClass().getSimpleName().equals("KilledFollowerIT")) {
            // It leaves traces in the metrics and logs of the shared cluster.
            return Integer.MAX_VALUE;
        }
        return found >= 0 ? found : LONGEST.size() + others;
    }
}
