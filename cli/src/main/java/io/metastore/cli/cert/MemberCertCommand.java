package io.metastore.cli.cert;

import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ToolContext;
import io.metastore.tls.issue.CertificateProfile;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates the certificate of a member. */
@Command(
        name = "member",
        description = {
            "Creates the certificate of a member, for its clients and for other members.",
            "It is valid for localhost and for the given hosts.%n"
        },
        footer = {
            "",
            "Example:",
            "  metastore cert member node1 --hosts node1.example.com,10.0.0.1"
        })
final class MemberCertCommand implements Callable<Integer> {
    private static final int DAYS = 365;

    /** Tools on the same machine use these. */
    private static final List<String> LOCAL = List.of("localhost", "127.0.0.1", "::1");

    private final ToolContext context;
    private final Clock clock;

    @Mixin private CertFiles files = new CertFiles();

    @Option(
            names = "--hosts",
            split = ",",
            paramLabel = "<host>",
            description = "Host names and IP addresses in the member's URLs, separated by commas.")
    private List<String> hosts = new ArrayList<>();

    @Parameters(paramLabel = "NAME", description = "Name of the member.")
    private String name = "";

    MemberCertCommand(ToolContext context, Clock clock) {
        this.context = context;
        this.clock = clock;
    }

    @Override
    public Integer call() {
        List<String> all = Stream.concat(LOCAL.stream(), hosts.stream()).distinct().toList();
        var profile = new CertificateProfile(name, all, true, files.validity(DAYS));
        String written = files.write(name, files.authority(clock).issue(profile));
        context.console().print("created %s, for %s\n".formatted(written, String.join(", ", all)));
        return ExitCode.OK;
    }
}
