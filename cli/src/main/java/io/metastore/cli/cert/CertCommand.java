package io.metastore.cli.cert;

import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Flag;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import java.time.Clock;
import java.util.List;

/** The commands that issue certificates. */
public final class CertCommand {
    private CertCommand() {}

    public static Command command() {
        Command ca =
                Command.of(
                                "ca",
                                "",
                                "Creates a certificate authority, which issues the certificates of a cluster.",
                                CertCommand::authority)
                        .explained(
                                "Members and clients need ca.crt. Anyone who has ca.key can issue certificates.")
                        .with(Flag.text("name", "MetaStore CA", "Common name of the authority."))
                        .examples("cert ca");
        Flag hosts =
                Flag.of(
                        Flag.Kind.LIST,
                        "hosts",
                        "Host names and IP addresses in the member's URLs, separated by commas.");
        Command member =
                Command.of(
                                "member",
                                "<name>",
                                "Creates the certificate of a member, for its clients and for other members.",
                                CertCommand::member)
                        .explained("It is valid for localhost and for the given hosts.")
                        .with(hosts)
                        .examples("cert member node1 --hosts node1.example.com,10.0.0.1");
        return Command.group(
                        "cert",
                        "Creates certificates for the members and clients of a cluster.",
                        ca,
                        member,
                        Command.of(
                                        "client",
                                        "<name>",
                                        "Creates the certificate of a client.",
                                        CertCommand::client)
                                .explained(
                                        "With authentication, the client acts as the user with the same name.")
                                .examples("cert client alice"))
                .with(CertFiles.FLAGS);
    }

    private static int authority(Invocation call) {
        var files = new CertFiles(call.arguments());
        var authority =
                CertificateAuthority.create(
                        call.arguments().text("name"),
                        files.validity(CertDefaults.DAYS_OF_AUTHORITY),
                        Clock.systemUTC());
        return created(call, files.write(CertFiles.AUTHORITY, authority.identity()));
    }

    private static int member(Invocation call) {
        var files = new CertFiles(call.arguments());
        String name = call.arguments().word(0);
        List<String> hosts = call.arguments().list("hosts", host -> host);
        var profile = CertDefaults.member(name, hosts, files.validity(CertDefaults.DAYS));
        String written = files.write(name, files.authority(Clock.systemUTC()).issue(profile));
        return created(call, written + ", for " + String.join(", ", profile.hosts()));
    }

    private static int client(Invocation call) {
        var files = new CertFiles(call.arguments());
        String name = call.arguments().word(0);
        var profile = CertificateProfile.client(name, files.validity(CertDefaults.DAYS));
        return created(call, files.write(name, files.authority(Clock.systemUTC()).issue(profile)));
    }

    private static int created(Invocation call, String what) {
        call.terminal().print("created " + what + "\n");
        return ExitCode.OK;
    }
}
