package io.metastore.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;

/** The structure of the commands, and their class path. */
@AnalyzeClasses(packages = "io.metastore", importOptions = DoNotIncludeTests.class)
@ArchTag("slow")
final class ArchitectureTest {
    @ArchTest
    static final ArchRule tools_know_nothing_of_the_bench =
            noClasses()
                    .that()
                    .resideInAPackage("io.metastore.cli.tool..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("io.metastore.cli.bench..");

    @ArchTest
    static final ArchRule the_bench_knows_the_wire_and_the_client_alone =
            noClasses()
                    .that()
                    .resideInAPackage("io.metastore.cli.bench..")
                    .should()
                    .dependOnClassesThat(
                            resideInAPackage("io.metastore..")
                                    .and(
                                            resideOutsideOfPackages(
                                                    "io.metastore.cli..",
                                                    "io.metastore.api..",
                                                    "io.metastore.jdk..",
                                                    "io.metastore.client..")));

    /** Parts of the module {@code common} use libraries that only members have. */
    @ArchTest
    static void commands_have_all_libraries_that_they_call(JavaClasses classes) {
        Set<JavaClass> reached = new HashSet<>();
        Deque<JavaClass> next = new ArrayDeque<>();
        for (JavaClass command : classes) {
            if (command.getPackageName().startsWith("io.metastore.cli.")) {
                next.add(command);
            }
        }
        Set<String> missing = new TreeSet<>();
        while (!next.isEmpty()) {
            JavaClass current = next.remove();
            if (!reached.add(current)) {
                continue;
            }
            if (!current.getPackageName().startsWith("io.metastore")) {
                if (!exists(current)) {
                    missing.add(current.getName());
                }
                continue;
            }
            current.getDirectDependenciesFromSelf().stream()
                    .map(Dependency::getTargetClass)
                    .map(JavaClass::getBaseComponentType)
                    .forEach(next::add);
        }
        assertThat(reached).hasSizeGreaterThan(500);
        assertThat(missing).isEmpty();
    }

    private static boolean exists(JavaClass type) {
        String file = type.getName().replace('.', '/') + ".class";
        return type.isPrimitive() || ClassLoader.getSystemResource(file) != null;
    }
}
