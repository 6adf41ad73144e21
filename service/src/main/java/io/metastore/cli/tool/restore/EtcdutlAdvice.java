package io.metastore.cli.tool.restore;

import static java.util.stream.Collectors.joining;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.text.ControlCharacters;
import io.metastore.text.ShellWord;
import java.util.List;

/**
 * Tells how to get from a snapshot to a running etcd.
 *
 * @param members those of the old cluster; empty if they are not known
 * @param token gives the new cluster its own ID, so that a forgotten member cannot join it
 */
record EtcdutlAdvice(String file, List<Member> members, String token) {
    private static final String NEXT_LINE = " \\\n    ";

    /** One for each member. Each creates a directory below the current one. */
    List<String> commands() {
        String restore = "etcdutl snapshot restore " + ShellWord.quote(file);
        if (members.isEmpty()) {
            return List.of(restore + " " + flag("initial-cluster-token", token));
        }
        String cluster =
                members.stream()
                        .flatMap(
                                member ->
                                        member.getPeerURLsList().stream()
                                                .map(url -> member.getName() + "=" + url))
                        .collect(joining(","));
        return members.stream()
                .map(
                        member ->
                                String.join(
                                        NEXT_LINE,
                                        restore
                                                + " "
                                                + flag("name", member.getName())
                                                + " "
                                                + flag(
                                                        "data-dir",
                                                        member.getName().replace('/', '-')
                                                                + ".etcd"),
                                        flag(
                                                        "initial-advertise-peer-urls",
                                                        String.join(",", member.getPeerURLsList()))
                                                + " "
                                                + flag("initial-cluster-token", token),
                                        flag("initial-cluster", cluster)))
                .toList();
    }

    String text() {
        String which =
                members.isEmpty()
                        ? "This is for a single one; for several, add each one's --name, --initial-advertise-peer-urls and --initial-cluster"
                        : "These are the members at the time of the backup's base, so check their names and addresses";
        return """

                To replace the data of a cluster (for kubeadm, see docs/running/etcd.md):
                1. Stop all members of etcd, and move the folder "member" out of each data directory. If etcd has a --wal-dir, move its files aside too.
                2. Create the new data of each member, all from this file. %s:
                  %s
                3. Put the folder "member" of each result into the data directory of that member, and the files of member/wal into its --wal-dir, if any. Give them to etcd's user, and start etcd with its settings as before.
                """
                .formatted(which, String.join("\n  ", commands()));
    }

    private static String flag(String name, String value) {
        return "--" + name + " " + ShellWord.quote(ControlCharacters.escaped(value));
    }
}
