package io.metastore.tests.junit;

import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import org.junit.jupiter.api.extension.AfterClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeClassTemplateInvocationCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestWatcher;

/** Provides the clusters for a scenario, shows their output if it fails, and stops them. */
final class ScenarioExtension
        implements ParameterResolver,
                TestWatcher,
                BeforeClassTemplateInvocationCallback,
                AfterEachCallback,
                AfterClassTemplateInvocationCallback {
    private static final Namespace NAMESPACE = Namespace.create(ScenarioExtension.class);

    /** No pause of a busy machine causes an election, or lets a request time out. */
    private static final String SHARED_ELECTION_MILLIS = "15000";

    private final Scenario scenario;
    private final Launcher own;
    private boolean hasPlace;

    ScenarioExtension(Scenario scenario) {
        this.scenario = scenario;
        this.own = new Launcher(scenario.setup(), scenario.directory());
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        Class<?> type = parameter.getParameter().getType();
        return type == Cluster.class || type == Launcher.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Launcher.class ? own : shared(context);
    }

    @Override
    public void testFailed(ExtensionContext context, Throwable cause) {
        System.out.println(
                context.getDisplayName() + " failed on " + scenario.runner() + ": " + cause);
        System.out.println(own.tails() + sharedTails(context));
    }

    @Override
    public void beforeClassTemplateInvocation(ExtensionContext context) {
        if (!SideBySide.isOnShared(context.getRequiredTestClass())) {
            Places.of(context).take();
            hasPlace = true;
        }
    }

    @Override
    public void afterEach(ExtensionContext context) {
        own.endTest();
    }

    @Override
    public void afterClassTemplateInvocation(ExtensionContext context) {
        try {
            own.close();
        } finally {
            if (hasPlace) {
                Places.of(context).leave();
            }
        }
    }

    private Cluster shared(ExtensionContext context) {
        Store store = context.getRoot().getStore(NAMESPACE);
        Shared shared = store.get(scenario.runner(), Shared.class);
        if (shared == null || !shared.isWhole()) {
            // If a scenario has broken the shared cluster, the next ones must not fail.
            if (shared != null) {
                shared.close();
            }
            shared = startShared(store);
            store.put(scenario.runner(), shared);
        }
        return shared.cluster();
    }

    private Shared startShared(Store store) {
        String failureKey = scenario.runner() + " does not start";
        Throwable failure = store.get(failureKey, Throwable.class);
        if (failure != null) {
            throw new IllegalStateException(failureKey, failure);
        }
        Launcher launcher = new Launcher(scenario.setup(), "shared-" + scenario.runner());
        try {
            return new Shared(
                    launcher, launcher.start("--election-timeout", SHARED_ELECTION_MILLIS));
        } catch (RuntimeException | AssertionError e) {
            launcher.close();
            store.put(failureKey, e);
            throw e;
        }
    }

    private String sharedTails(ExtensionContext context) {
        Shared shared = context.getRoot().getStore(NAMESPACE).get(scenario.runner(), Shared.class);
        return shared == null ? "" : shared.cluster().tails();
    }

    /** A cluster that runs until the end of the last test. */
    private record Shared(Launcher launcher, Cluster cluster) implements AutoCloseable {
        boolean isWhole() {
            return cluster.members().stream().allMatch(Member::isAlive);
        }

        @Override
        public void close() {
            launcher.close();
        }
    }
}
