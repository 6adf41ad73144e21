package io.metastore.node.history;

import io.metastore.api.HistoryText;
import io.metastore.api.admin.HistoryInfo;
import io.metastore.api.admin.HistoryInfo.Cause;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.peer.Standing;
import io.metastore.raft.Lineage;
import io.metastore.text.ShellWord;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What this member and another one have told each other, and what follows for this one. Pure. */
record Encounter(Standing own, Standing other) {
    /** An order that both sides agree on while their logs grow. */
    private static final Comparator<Lineage> BY_TERM =
            Comparator.<Lineage>comparingLong(log -> log.committed().term())
                    .thenComparingLong(log -> log.idOf(log.committed().term()));

    /** Within one second, a forced cluster follows a restored one. */
    private static final Comparator<HistoryInfo> BY_BEGINNING =
            Comparator.comparingLong(HistoryInfo::getUnixSeconds)
                    .thenComparingInt(HistoryInfo::getCauseValue)
                    .thenComparingLong(HistoryInfo::getId);

    enum Verdict {
        /** Nothing shows that their data differs. */
        AGREED,
        /** Their data differs, and this member goes on: it is right, or nobody can tell. */
        DIFFERENT,
        /** The cluster goes on with other data, so this member must stop. */
        SUPERSEDED
    }

    Verdict verdict() {
        if (!hasSameClusterId() && !lists(own, other) && !lists(other, own)) {
            // An address has been given to another cluster.
            return Verdict.AGREED;
        }
        // After an ordinary removal, a member is still needed until the leader lets it go.
        if (hasSameClusterId() && other.getRemovedOther() && prevails(other, own)) {
            return Verdict.SUPERSEDED;
        }
        if (!lineage(own).hasDivergedFrom(lineage(other))) {
            return Verdict.AGREED;
        }
        if (hasFoundedAloneAgain()) {
            return Verdict.SUPERSEDED;
        }
        boolean yields = hasSameClusterId() ? yieldsToMajority() : yieldsToOtherCluster();
        return (other.getHasMajority() && yields) ? Verdict.SUPERSEDED : Verdict.DIFFERENT;
    }

    private boolean hasSameClusterId() {
        return own.getCluster().getClusterId() == other.getCluster().getClusterId();
    }

    /** The first member of a cluster that has grown does that when it has lost its disk. */
    private boolean hasFoundedAloneAgain() {
        return hasSameClusterId()
                && history(own).getCause() == Cause.FOUNDED
                && own.getHasMajority()
                && own.getCluster().getMembersCount() == 1
                && lists(other, own)
                && lineage(own).hasOtherRootThan(lineage(other))
                && isYounger(history(own), history(other));
    }

    /**
     * A member that is restored or founded with other peers keeps its ID, in a cluster with a new
     * one. Only the member lists connect the two, so this one waits until its list is current.
     */
    private boolean yieldsToOtherCluster() {
        return own.getHasMajority()
                && !prevails(own, other)
                && (prevails(other, own) || isYounger(history(own), history(other)));
    }

    /**
     * Both sides can have a majority if their member lists are from different times. Then exactly
     * one of them yields. A member that has just started must not yield if its side would win.
     */
    private boolean yieldsToMajority() {
        boolean claimed = placeIn(other, own).isPresent();
        if (prevails(other, own)) {
            return true;
        }
        if (prevails(own, other)) {
            // It is the only one that was restored, or the only one that got its backup.
            return history(own).getCause() == Cause.RESTORED
                    && !own.getHasMajority()
                    && listEachOther();
        }
        if (own.getRemovedOther() != other.getRemovedOther()) {
            return other.getRemovedOther();
        }
        if (claimed != placeIn(own, other).isPresent() || !own.getHasMajority()) {
            return claimed;
        }
        return BY_TERM.compare(lineage(own), lineage(other)) < 0;
    }

    /**
     * Whether a person has chosen the first history over the second one. The last choice counts.
     */
    private static boolean prevails(Standing first, Standing second) {
        HistoryInfo chosen = history(first);
        HistoryInfo rival = history(second);
        if (!isChoice(chosen) || chosen.getId() == rival.getId()) {
            return false;
        }
        boolean servedMeanwhile =
                second.getServingSince() > 0 && second.getServingSince() <= chosen.getUnixSeconds();
        if (chosen.getCause() == Cause.RESTORED && servedMeanwhile && !lists(first, second)) {
            // The cluster was not lost, so the restore of one member was no choice against it.
            return false;
        }
        return !isChoice(rival) || isYounger(chosen, rival);
    }

    private static boolean isYounger(HistoryInfo one, HistoryInfo other) {
        return BY_BEGINNING.compare(one, other) > 0;
    }

    private static boolean isChoice(HistoryInfo history) {
        return history.getCause() == Cause.FORCED || history.getCause() == Cause.RESTORED;
    }

    /**
     * Whether this member could serve again after a restart, as long as the other one is silent.
     */
    boolean mustStayStopped() {
        return own.getHasMajority() || !listEachOther();
    }

    private boolean listEachOther() {
        return lists(own, other) && lists(other, own);
    }

    /** With two roots, the majority may be an empty cluster, and this member have the only data. */
    boolean isRepairable() {
        return !mustStayStopped() && history(own).getId() == history(other).getId();
    }

    /** How the two differ. */
    String difference() {
        Lineage here = lineage(own);
        Lineage there = lineage(other);
        if (here.history().getId() != there.history().getId()) {
            return "this member has %s, but %s has %s"
                    .formatted(
                            HistoryText.of(here.history()),
                            nameOfOther(),
                            HistoryText.of(there.history()));
        }
        return ("this member and %s have different entries in %s, because disks were emptied, restored or put back."
                        + " The log has reached entry %d here, and entry %d there")
                .formatted(
                        nameOfOther(),
                        HistoryText.of(here.history()),
                        here.last().index(),
                        there.last().index());
    }

    /**
     * Why this member stops, and the two ways back.
     *
     * @param name that of this member
     * @param peerUrls where the others reach it
     */
    String explanation(String name, List<String> peerUrls) {
        String endpoints =
                other.getCluster().getMembersList().stream()
                        .filter(
                                member ->
                                        !member.getIsLearner()
                                                && Collections.disjoint(
                                                        member.getPeerURLsList(), peerUrls))
                        .flatMap(member -> member.getClientURLsList().stream())
                        .collect(Collectors.joining(","));
        String at =
                " --endpoints "
                        + (endpoints.isEmpty()
                                ? "CLIENT_URL_OF_ANOTHER_MEMBER"
                                : ShellWord.quote(endpoints));
        // The list of a member that has joined lacks it until its log is replayed.
        String removal =
                entryIn(other, own)
                        .or(() -> entryAt(other, peerUrls))
                        .map(
                                place ->
                                        "\"metastore member remove %x%s\" and "
                                                .formatted(place.getID(), at))
                        .orElse("");
        String addition =
                "\"metastore member add %s --peer-urls %s%s\""
                        .formatted(
                                ShellWord.quote(name),
                                ShellWord.quote(String.join(",", peerUrls)),
                                at);
        String why =
                lists(other, own)
                        ? "a majority has other data"
                        : "its cluster has gone on without it";
        String rejoin =
                "move this data directory aside, run %s%s, and start with the settings that are printed"
                        .formatted(removal, addition);
        // A member without data would become an empty cluster by force.
        String ways =
                own.getLineage().hasHistory()
                        ? "Its data is kept. If the data of the others is right, %s. If the data here is right, stop the others, and start this member with --force-new-cluster"
                                .formatted(rejoin)
                        : "To join, " + rejoin;
        return "this member stops, because %s: %s. %s. A member with a configuration file takes its settings only from there. See docs/running/histories.md"
                .formatted(why, difference(), ways);
    }

    private String nameOfOther() {
        String name = entryIn(other, other).map(Member::getName).orElse("");
        return "member " + (name.isEmpty() ? Long.toHexString(other.getMemberId()) : name);
    }

    private static boolean lists(Standing lister, Standing listed) {
        return entryIn(lister, listed).isPresent();
    }

    private static Optional<Member> entryIn(Standing lister, Standing listed) {
        return lister.getCluster().getMembersList().stream()
                .filter(member -> member.getID() == listed.getMemberId())
                .findFirst();
    }

    /** The entry of a list with the ID of a member, or else with its address. */
    private static Optional<Member> placeIn(Standing lister, Standing listed) {
        List<String> urls =
                entryIn(listed, listed).orElse(Member.getDefaultInstance()).getPeerURLsList();
        return entryIn(lister, listed).or(() -> entryAt(lister, urls));
    }

    private static Optional<Member> entryAt(Standing lister, List<String> peerUrls) {
        return lister.getCluster().getMembersList().stream()
                .filter(member -> !Collections.disjoint(member.getPeerURLsList(), peerUrls))
                .findFirst();
    }

    private static Lineage lineage(Standing member) {
        return new Lineage(member.getLineage());
    }

    private static HistoryInfo history(Standing member) {
        return member.getLineage().getHistory();
    }
}
