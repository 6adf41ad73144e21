package io.metastore.app;

import io.metastore.api.MemberExitCodes;
import io.metastore.app.config.NodeConfig;
import io.metastore.app.reload.ReloadSignal;
import io.metastore.app.sources.ServerSettings;
import io.metastore.app.start.StartChecks;
import io.metastore.disk.library.UnpackedLibrary;
import io.metastore.jdk.Threads;
import io.metastore.log.LogOutputs;
import io.metastore.log.LogSettings;
import io.metastore.log.Occasional;
import io.metastore.node.disk.Ballast;
import io.metastore.raft.OtherLineageException;
import io.metastore.settings.SettingException;
import io.metastore.tls.member.CipherWarmUp;
import io.quarkus.runtime.LaunchMode;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jboss.logging.Logger;

/** Runs a node in this process. */
public final class QuarkusNode {

    private static final Logger LOG = Logger.getLogger(QuarkusNode.class);

    /** Returns the exit code after the node has stopped. Errors have been printed. */
    public int run(ServerSettings settings) {
        boolean signals = ReloadSignal.handle();
        settings.properties().forEach(System::setProperty);
        if (LaunchMode.current() != LaunchMode.DEVELOPMENT) {
            System.setProperty("quarkus.log.console.enabled", "false");
            writeLog(settings.node().logging());
        }
        StartLine.of(settings.node()).to(LOG);
        NodeConfig.Security security = settings.node().security();
        if (security.clients().areOn() || security.peers().areOn()) {
            Threads.start("cipher-warm-up", CipherWarmUp::run);
        }
        for (String warning : settings.warnings()) {
            LOG.warn(warning);
        }
        try {
            // Between two starts, the development mode keeps the client port open.
            if (LaunchMode.current() != LaunchMode.DEVELOPMENT) {
                new StartChecks(settings.origins()).run(settings.node());
            }
            new Ballast(settings.node().member().walDirectory()).releaseIfDiskIsFull();
            DirectoryGuard.prepare(settings.node());
            NodeConfig.Member member = settings.node().member();
            UnpackedLibrary.loadForMember(
                    member.dataDirectory(), member.storage() == NodeConfig.Storage.ROCKSDB);
            Threads.start("compiler-priority", CompilerPriority::lower);
        } catch (RuntimeException e) {
            return failed(e);
        }
        if (!signals && settings.files().configFile() != null && !ReloadSignal.reclaim()) {
            LOG.info("this process does not receive SIGHUP; use metastore settings reload");
        }
        Thread.setDefaultUncaughtExceptionHandler(FatalFailure::uncaught);
        var exitCode = new AtomicInteger();
        var startFailure = new AtomicReference<Throwable>();
        NodeApplication.run(
                settings.node(),
                settings.files(),
                (code, cause) -> {
                    startFailure.set(cause);
                    stopped(code, cause, exitCode);
                });
        boolean repairPending = StoppedRepair.run(settings.node(), startFailure.get());
        boolean otherHistory =
                StoppedRepair.causes(startFailure.get(), FatalFailure.cause()).stream()
                        .anyMatch(OtherLineageException.class::isInstance);
        return otherHistory && !repairPending ? MemberExitCodes.OTHER_LINEAGE : exitCode.get();
    }

    private static void writeLog(LogSettings settings) {
        try {
            LogOutputs.install(settings);
            LogOutputs.paceRequests(
                    () -> new Occasional(Duration.ofSeconds(10), System::nanoTime)::takeTurn);
        } catch (IOException e) {
            throw new SettingException("log-outputs: cannot write to " + e.getMessage());
        }
    }

    private void stopped(int code, Throwable cause, AtomicInteger exitCode) {
        if (cause == null) {
            exitCode.set(code);
        } else {
            exitCode.set(failed(cause));
        }
    }

    private static int failed(Throwable cause) {
        StartFailure.line(cause).to(LOG);
        return MemberExitCodes.FAILURE;
    }
}
