package io.metastore.cli.cert;

import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ToolContext;
import io.metastore.tls.issue.CertificateAuthority;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Creates an authority. */
@Command(
        name = "ca",
        description = {
            "Creates a certificate authority, which issues the certificates of a cluster.",
            "Members and clients need ca.crt. Anyone who has ca.key can issue certificates.%n"
        },
        footer = {"", "Example:", "  metastore cert ca"})
final class CaCommand implements Callable<Integer> {
    private static final int DAYS = 3650;

    private final ToolContext context;
    private final Clock clock;

    @Mixin private CertFiles files = new CertFiles();

    @Option(
            names = "--name",
            paramLabel = "<name>",
            defaultValue = "MetaStore CA",
            description = "Common name of the authority (MetaStore CA).")
    private String name = "";

    CaCommand(ToolContext context, Clock clock) {
        this.context = context;
        this.clock = clock;
    }

    @Override
    public Integer call() {
        var authority = CertificateAuthority.create(name, files.validity(DAYS), clock);
        String written = files.write(CertFiles.AUTHORITY, authority.identity());
        context.console().print("created " + written + "\n");
        return ExitCode.OK;
    }
}
