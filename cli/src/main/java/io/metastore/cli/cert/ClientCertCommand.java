package io.metastore.cli.cert;

import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ToolContext;
import io.metastore.tls.issue.CertificateProfile;
import java.time.Clock;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Creates the certificate of a client. */
@Command(
        name = "client",
        description = {
            "Creates the certificate of a client.",
            "With authentication, the client acts as the user with the same name.%n"
        },
        footer = {"", "Example:", "  metastore cert client alice"})
final class ClientCertCommand implements Callable<Integer> {
    private static final int DAYS = 365;

    private final ToolContext context;
    private final Clock clock;

    @Mixin private CertFiles files = new CertFiles();

    @Parameters(paramLabel = "NAME", description = "Name of the client or user.")
    private String name = "";

    ClientCertCommand(ToolContext context, Clock clock) {
        this.context = context;
        this.clock = clock;
    }

    @Override
    public Integer call() {
        var profile = CertificateProfile.client(name, files.validity(DAYS));
        String written = files.write(name, files.authority(clock).issue(profile));
        context.console().print("created " + written + "\n");
        return ExitCode.OK;
    }
}
