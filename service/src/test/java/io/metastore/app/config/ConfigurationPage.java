package io.metastore.app.config;

import io.metastore.settings.Setting;
import io.metastore.settings.SettingsTable;
import io.metastore.settings.Topic;
import java.util.List;

/** The page docs/running/configuration.md, written from the settings table. */
final class ConfigurationPage {
    private static final String HEAD =
            """
            # Configuration

            This page is generated from the settings table. `ConfigurationPageTest` describes how to update it.

            ## Sources of settings

            A setting can come from several sources. Earlier sources in this list override later ones.

            1. A configuration file, given with `--config-file`, `METASTORE_CONFIG_FILE` or `ETCD_CONFIG_FILE`. It replaces
               all other sources. Its keys are the setting names below. TLS keys belong in `client-transport-security` and
               `peer-transport-security`. etcd's sample file works unchanged. See [The configuration file](#the-configuration-file).
            2. Flags: `--name value` or `--name=value`, with one or two dashes. A boolean flag is `--name` or `--name=false`.
            3. System properties: `metastore.<name>`.
            4. Environment variables `METASTORE_<NAME>`, with underscores instead of dashes.
            5. Environment variables `ETCD_<NAME>`, for the settings that etcd has too, and for `force-new-cluster-bump`.

            An [override file](#the-override-file) comes before all of them.

            With a configuration file, the member logs which flags and variables it ignores. It exits with code 2 if it has no data,
            while an ignored `--data-dir`, `--wal-dir` or `--name` leads to a directory that has some. It also exits if an ignored
            setting [restricts who connects](security.md#settings-that-restrict-who-connects), and the file does not set it.

            An empty value counts as not set. The server exits with code 2 if it finds an unknown flag, an unknown
            `METASTORE_*` variable or an invalid value. For an unknown `ETCD_*` variable or an unknown key in the file it
            only logs a warning, unless that looks like a misspelt `data-dir`, `wal-dir` or setting that restricts who connects, and that
            setting is not given. It ignores the variables that Kubernetes sets for services named `metastore` or `etcd`.

            ## The configuration file

            The file is one document in YAML or JSON, in UTF-8, or in UTF-16 with a byte order mark. If a key occurs twice, the last one counts. The
            type of a setting decides how its value is read:

            | Type | Values |
            |---|---|
            | Text, path, choice | As written: `01`, `no` and `2026-12-25` stay these texts. `null` and `~` mean not set, unless they are in quotes |
            | List | Text with commas, or a list of YAML |
            | True or false | Also `yes`, `no`, `on` and `off` |
            | Whole number | Also `1_000`, `0x10` and `8.589934592e+09`; for a setting that ends in `-bytes`, also `8GiB` or `1.5GB`. A leading zero means octal, as in etcd |
            | Duration | With a unit, such as `30s`. A number alone is nanoseconds, as in etcd. MetaStore's own settings reject such a number from 1 to 999999, because `shutdown-timeout: 30` is not meant as 30 nanoseconds |

            ## Change settings without a restart

            Edit the configuration file, and let the member read it again:

            ```console
            $ metastore settings reload --cluster
            http://10.0.0.1:2379 has read /etc/metastore/metastore.yaml
              changed quota-backend-bytes from 0 to 8589934592
              snapshot-count needs a restart
            ```

            SIGHUP, `systemctl reload metastore` and `POST /api/v1/settings/reload` do the same for one member. The [log](log.md) has
            the result. With authentication, the command and the request need the role root. A member without a file says so,
            and keeps running.

            - The settings that are marked "reloadable" [below](#all-settings) change at once. The others keep their values until the
              next start. `GET /api/v1/settings` shows the values in effect.
            - If anything in the file is invalid, nothing changes, and the error names the setting or the line. Correct the file: the
              member would not start with it.
            - A reload also refuses a configuration file without settings, one with another `name` or `data-dir`, and a quota below the
              size of the data.
            - A lower limit rejects new connections, calls and watchers. It ends none that exist.
            - A larger quota does not clear the alarm NOSPACE. Run `metastore alarm disarm` when all members have it.
            - A new retention counts from the reload, as it does from a start: with `1h`, the next compaction is an hour later.

            | Metric | Meaning |
            |---|---|
            | `metastore_settings_last_reload_successful` | 0 if the last reload has rejected the files, and otherwise 1 |
            | `metastore_settings_needing_restart` | How many settings the last successful reload could not change |

            [`metastore log-level`](../using/cli.md#change-settings) changes the log level for some time, and needs no file.

            ### The override file

            A configuration file replaces all flags. To keep the flags and still change some settings, start the member with
            `--override-file`. The file has the same format, but only reloadable settings, and they override all other sources. The
            value `""` stands for the default. A missing file counts as empty.

            The member reloads by itself within two seconds after the file has changed. If it has a configuration file too, it then
            reads both.

            ## Short forms

            MetaStore adds a few short flags for common setups:

            - `--cluster URL,URL,…` lists the peer URLs of all members and `--id N` says which of them this member is. The members
              are named `node1`, `node2` and so on. [Addresses](#addresses) says where the member listens for them.
            - `--port P` listens for clients on `localhost:P`.
            - `--grpc-addr HOST:P` listens for clients on that host, and `--grpc-addr :P` on all interfaces. With `:P`, the
              member advertises the host of its own URL in `--cluster`.

            `--port` and `--grpc-addr` can be combined; both addresses then serve gRPC and HTTP. A short form cannot be combined
            with the settings it replaces: `--cluster` replaces `--name`, `--initial-cluster` and `--initial-advertise-peer-urls`;
            `--port` and `--grpc-addr` replace `--listen-client-urls`.

            ## Addresses

            Before the member writes any data, it checks that its addresses are free and that it can write to its
            directories. If a check fails, the server exits with code 1. The message names the setting, the reason and a remedy.

            - All `listen-` settings accept several URLs. On Linux, those for clients and metrics also accept `unix:///path` for a Unix
              socket, and `unixs:///path` for one with TLS. As in etcd, `unix://name` is a file in the working directory.
              - The path may have about 100 bytes. A longer one passes the check above, and the start then fails with `File name too long`.
              - With TLS, clients expect the socket's file name in the certificate: `metastore cert member m1 --hosts member.sock`.
              - `metastore diagnose`, the console and the redirect below need a URL with a port, so listen on one too and advertise it.
            - Host names may contain underscores, as those of Docker Compose and Swarm do.
            - With `listen-client-http-urls`, the client URLs serve only gRPC, as in etcd. Health checks, metrics, the JSON gateway,
              the REST interface and the console are then at the URLs for HTTP. The client URLs redirect there, so `metastore diagnose`,
              `console` and `watch --since` work with the usual `--endpoints`, and `curl` with `-L`. If you map ports, for example for a
              container, map the one for HTTP to the same number.
            - Without `listen-peer-urls`, a cluster of one listens for peers only on its own machine, at the port of
              `initial-advertise-peer-urls`. If its settings or its data directory name other members, a member listens on the advertised
              address if the machine has it, and on all interfaces otherwise. The variables that `member add` prints are therefore
              enough to start a new member.
            - `--peer-skip-client-san-verification=false` rejects members whose certificate has names or addresses, but none for the
              address that they connect from. etcd does this by default, MetaStore does not: the rule depends on DNS, and members
              that reconnect while DNS is slow, or after their pod got a new address, would be missing for the majority.

            ## Logging

            The log is plain text by default. Programs that wait for etcd to start look for the words
            `ready to serve client requests` on stderr; both log formats contain them. Programs that parse etcd's log need
            `--log-format json`. [log.md](log.md) describes the log.

            ## All settings

            The status "refused at start" means that the server does not start if the setting has any value but its default,
            because ignoring it would put data or secrets at risk.

            The `experimental-*` settings of etcd 3.5 and 3.6 work as flags, variables and keys of the file, with a warning that
            names their successor: the setting without the prefix, or a feature gate. If both are given, the successor counts.
            `experimental-enable-v2v3` has none and is unknown.
            """;

    private ConfigurationPage() {}

    static String text() {
        var page = new StringBuilder(HEAD);
        for (Topic topic : Topic.values()) {
            List<Setting<?>> settings =
                    SettingsTable.all().stream().filter(row -> row.topic() == topic).toList();
            page.append("\n### ").append(topic.title()).append("\n\n");
            page.append(
                    "| setting | default | allowed | status | meaning |\n|---|---|---|---|---|\n");
            settings.forEach(setting -> page.append(row(setting)));
        }
        return page.toString();
    }

    private static String row(Setting<?> setting) {
        String preset = setting.defaultText().isEmpty() ? "" : "`" + setting.defaultText() + "`";
        return "| `%s` | %s | %s | %s | %s |\n"
                .formatted(
                        setting.name(),
                        preset,
                        setting.type().allowed(),
                        switch (setting.status()) {
                            case EFFECTIVE -> "works";
                            case RELOADABLE -> "works, reloadable";
                            case ACCEPTED -> "accepted, no effect";
                            case BLOCKED -> "not available yet, refused at start";
                            case REMOVED -> "removed, refused at start";
                        },
                        setting.meaning());
    }
}
