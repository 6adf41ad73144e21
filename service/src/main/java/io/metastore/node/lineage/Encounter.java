package io.metastore.node.lineage;

import io.metastore.api.admin.HistoryInfo;
import io.metastore.api.admin.HistoryInfo.Cause;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.peer.Standing;
import io.metastore.raft.Lineage;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What this member and another one have told each other, and what follows for this one. The first
 * {@link Case} that applies decides. ADR 0099 has the same table, with its invariants. Pure.
 */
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

    /** In the order in which they are tried. From FOUNDED_AGAIN on, the data differs. */
    enum Case {
        /** An address has been given to another cluster. */
        UNRELATED(Verdict.AGREED),
        /** A recovery has removed this member. After an ordinary removal, the leader lets it go. */
        LEFT_BEHIND(Verdict.SUPERSEDED),
        /** One log is at most behind the other. */
        SAME_DATA(Verdict.AGREED),
        /** This member has founded its cluster alone, lost its disk, and founded it again. */
        FOUNDED_AGAIN(Verdict.SUPERSEDED),
        /** The other side has no majority, or only member lists that may be old connect the two. */
        UNDECIDED(Verdict.DIFFERENT),
        /** This member was restored, but the majority of its peers was not restored with it. */
        RESTORED_APART(Verdict.SUPERSEDED),
        /** The last choice of a person was the other side. */
        OTHER_CHOSEN(Verdict.SUPERSEDED),
        /** The last choice of a person was this side. */
        CHOSEN(Verdict.DIFFERENT),
        /** Nobody has chosen, and the other side has the better claim to be the cluster. */
        OUTRANKED(Verdict.SUPERSEDED),
        /** Nobody has chosen, and this side has the better claim. */
        OUTRANKS(Verdict.DIFFERENT);

        private final Verdict verdict;

        Case(Verdict verdict) {
            this.verdict = verdict;
        }
    }

    Verdict verdict() {
        return firstCase().verdict;
    }

    Case firstCase() {
        return Stream.of(Case.values()).filter(this::applies).findFirst().orElseThrow();
    }

    private boolean applies(Case row) {
        return switch (row) {
            case UNRELATED -> !hasSameClusterId() && !lists(own, other) && !lists(other, own);
            case LEFT_BEHIND ->
                    hasSameClusterId() && other.getRemovedOther() && prevails(other, own);
            case SAME_DATA -> !lineage(own).hasDivergedFrom(lineage(other));
            case FOUNDED_AGAIN -> hasFoundedAloneAgain();
            case UNDECIDED ->
                    !other.getHasMajority() || (!hasSameClusterId() && !own.getHasMajority());
            case RESTORED_APART ->
                    info(own).getCause() == Cause.RESTORED
                            && !own.getHasMajority()
                            && listEachOther();
            case OTHER_CHOSEN -> prevails(other, own);
            case CHOSEN -> prevails(own, other);
            case OUTRANKED -> isOutranked();
            case OUTRANKS -> true;
        };
    }

    private boolean hasSameClusterId() {
        return own.getCluster().getClusterId() == other.getCluster().getClusterId();
    }

    private boolean hasFoundedAloneAgain() {
        return hasSameClusterId()
                && info(own).getCause() == Cause.FOUNDED
                && own.getHasMajority()
                && own.getCluster().getMembersCount() == 1
                && lists(other, own)
                && lineage(own).hasOtherRootThan(lineage(other))
                && isYounger(info(own), info(other));
    }

    /**
     * Both sides can have a majority if their member lists are from different times. Then exactly
     * one of them yields. A member that has just started must not yield if its side would win.
     */
    private boolean isOutranked() {
        if (!hasSameClusterId()) {
            return isYounger(info(own), info(other));
        }
        boolean claimed = placeIn(other, own).isPresent();
        if (own.getRemovedOther() != other.getRemovedOther()) {
            return other.getRemovedOther();
        }
        if (claimed != placeIn(own, other).isPresent() || !own.getHasMajority()) {
            return claimed;
        }
        return BY_TERM.compare(lineage(own), lineage(other)) < 0;
    }

    /**
     * Whether a person has chosen the first lineage over the second one. The last choice counts.
     */
    private static boolean prevails(Standing first, Standing second) {
        HistoryInfo chosen = info(first);
        HistoryInfo rival = info(second);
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

    private static boolean isChoice(HistoryInfo info) {
        return info.getCause() == Cause.FORCED || info.getCause() == Cause.RESTORED;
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
        return !mustStayStopped()
                && !lineage(own).isFreshlyRestored()
                && info(own).getId() == info(other).getId();
    }

    private static boolean lists(Standing lister, Standing listed) {
        return entryIn(lister, listed).isPresent();
    }

    static Optional<Member> entryIn(Standing lister, Standing listed) {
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

    static Optional<Member> entryAt(Standing lister, List<String> peerUrls) {
        return lister.getCluster().getMembersList().stream()
                .filter(member -> !Collections.disjoint(member.getPeerURLsList(), peerUrls))
                .findFirst();
    }

    private static Lineage lineage(Standing member) {
        return new Lineage(member.getLineage());
    }

    private static HistoryInfo info(Standing member) {
        return member.getLineage().getHistory();
    }
}
