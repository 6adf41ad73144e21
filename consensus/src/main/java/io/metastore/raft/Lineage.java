package io.metastore.raft;

import io.metastore.api.admin.HistoryInfo;
import io.metastore.peer.DataFigures;
import io.metastore.peer.LineageRecord;
import io.metastore.peer.TermRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where the log of one member comes from. Immutable.
 *
 * <p>Raft takes two entries with the same term and index for the same entry. That no longer holds
 * when disks are emptied, restored or put back, because terms are then used again. So each term has
 * a random ID, and names the entry after which it began. Following these links from an entry leads
 * through all terms before it. The links end early at a term that is very old, or whose leader had
 * a program below level 9.
 */
public final class Lineage {
    /** Whether a log has an entry. */
    public enum Presence {
        PRESENT,
        ABSENT,
        UNKNOWN
    }

    private final LineageRecord record;
    private final Map<Long, TermRecord> terms = new HashMap<>();

    public Lineage(LineageRecord record) {
        this.record = record;
        for (TermRecord term : record.getTermsList()) {
            // The record may come from any process, and following the links must end.
            if (term.getPreviousTerm() < term.getTerm()) {
                terms.put(term.getTerm(), term);
            }
        }
    }

    public LineageRecord record() {
        return record;
    }

    /** The lineage of the committed entries. Its ID is 0 if the member knows of none. */
    public HistoryInfo info() {
        return record.getHistory();
    }

    public EntryId committed() {
        return new EntryId(record.getCommittedTerm(), record.getCommittedIndex());
    }

    /** The end of the log, or of the state if a power failure has left that ahead. */
    public EntryId last() {
        return committed().max(new EntryId(record.getLastTerm(), record.getLastIndex()));
    }

    public Optional<TermRecord> term(long term) {
        return Optional.ofNullable(terms.get(term));
    }

    /** Returns 0 if the ID is not known. */
    public long idOf(long term) {
        return term(term).map(TermRecord::getId).orElse(0L);
    }

    /** A term and those that have led to it, as far as they are known. The newest is first. */
    public List<TermRecord> termsUpTo(long term) {
        List<TermRecord> path = new ArrayList<>();
        for (TermRecord at = terms.get(term); at != null; at = terms.get(at.getPreviousTerm())) {
            path.add(at);
        }
        return path;
    }

    /**
     * Looks for an entry among the committed ones.
     *
     * @param termId that of the entry's term; 0 if it is not known
     */
    public Presence find(EntryId entry, long termId) {
        return findUpTo(committed(), entry, termId);
    }

    private Presence findUpTo(EntryId end, EntryId entry, long termId) {
        EntryId endOfTerm = end;
        while (endOfTerm.term() > entry.term()) {
            TermRecord later = terms.get(endOfTerm.term());
            if (later == null) {
                return Presence.UNKNOWN;
            }
            endOfTerm = new EntryId(later.getPreviousTerm(), later.getPreviousIndex());
        }
        if (entry.isAfter(endOfTerm)) {
            return Presence.ABSENT;
        }
        long ownId = idOf(entry.term());
        if (ownId == 0 || termId == 0) {
            return Presence.UNKNOWN;
        }
        return ownId == termId ? Presence.PRESENT : Presence.ABSENT;
    }

    /**
     * Whether Raft must not make the two logs equal. A member that is only behind has not diverged.
     * Call it on the lineage of this member; see {@link #isRestoredAgainAfter}.
     */
    public boolean hasDivergedFrom(Lineage other) {
        return hasOtherRootThan(other)
                || isOfOtherRestoreThan(other)
                || isRestoredAgainAfter(other)
                || usesTermAgain(other)
                || (lacksCommitted(committed(), other)
                        && other.lacksCommitted(other.committed(), this));
    }

    /**
     * Whether Raft would let this log replace the other one, although it lacks what is committed
     * there.
     */
    public boolean wouldOverwrite(Lineage other) {
        return !other.committed().isAfter(last()) && lacksCommitted(last(), other);
    }

    /** Whether the two have begun apart: they were founded twice, or restored from unequal data. */
    public boolean hasOtherRootThan(Lineage other) {
        return record.hasHistory()
                && other.record.hasHistory()
                && info().getRootId() != other.info().getRootId()
                && !mayHaveMissedRootOf(other)
                && !other.mayHaveMissedRootOf(this);
    }

    /** Whether this member was restored, and knows of no committed entry since. */
    public boolean isFreshlyRestored() {
        return info().getCause() == HistoryInfo.Cause.RESTORED && committed().term() == 1;
    }

    /**
     * Whether this member has already served in the cluster of the other one, and was then restored
     * from the same backup again. Only the member itself may ask this: in an old message, every
     * restored member looks fresh.
     */
    public boolean isRestoredAgainAfter(Lineage other) {
        return isFreshlyRestored()
                && info().getRootId() == other.info().getRootId()
                && other.record.getServedIdsList().contains(record.getMemberId());
    }

    private boolean isOfOtherRestoreThan(Lineage other) {
        return hasDrawnRestoreId()
                && other.hasDrawnRestoreId()
                && info().getId() != other.info().getId();
    }

    /** A first leader of release 0.6.0 or before draws no ID, and leaves the hash of the data. */
    private boolean hasDrawnRestoreId() {
        return info().getCause() == HistoryInfo.Cause.RESTORED
                && !isFreshlyRestored()
                && info().getId() != info().getRootId();
    }

    /** The same with these figures, unless they are of a state that still replays its log. */
    public Lineage with(DataFigures figures) {
        return figures.getIndex() > record.getFigures().getIndex()
                ? new Lineage(record.toBuilder().setFigures(figures).build())
                : this;
    }

    /** The revision, keys and time of the data, and the end of the log, for people. */
    public String contents() {
        if (last().index() == 0) {
            return "no entries";
        }
        String end = "log up to term %d, entry %d".formatted(last().term(), last().index());
        return record.hasFigures() ? figures() + "; " + end : end;
    }

    /** The revision, keys and time that were last noted, for people. */
    public String figures() {
        DataFigures figures = record.getFigures();
        String time =
                figures.getUnixSeconds() == 0
                        ? ""
                        : " of " + Instant.ofEpochSecond(figures.getUnixSeconds());
        String age =
                figures.getIndex() < last().index()
                        ? " (as of entry %d; there may be newer writes)"
                                .formatted(figures.getIndex())
                        : "";
        return "revision %d%s, keys: %d%s"
                .formatted(figures.getRevision(), time, figures.getKeys(), age);
    }

    /** A founder with an older program notes no root, and later takes its data for upgraded. */
    private boolean mayHaveMissedRootOf(Lineage other) {
        return info().getRootId() == record.getUpgradedRootId()
                && other.record.getMetOlderProgram()
                && (record.getMemberId() == 0 || other.hasAccepted(record.getMemberId()));
    }

    /**
     * Whether a member may have taken part with a program that showed no lineage. Releases 0.6.0
     * and 0.7.0 let such a member into a restored cluster only if it was empty or restored alike.
     */
    private boolean hasAccepted(long memberId) {
        boolean wasMixedBeforeUpgrade =
                record.getMemberId() == 0
                        || (record.getMetOlderProgram()
                                && !hasDrawnRestoreId()
                                && record.getAdmittedIdsCount() == 0);
        return info().getCause() != HistoryInfo.Cause.RESTORED
                || wasMixedBeforeUpgrade
                || record.getAdmittedIdsList().contains(memberId)
                || record.getServedIdsList().contains(memberId);
    }

    private boolean lacksCommitted(EntryId end, Lineage other) {
        EntryId entry = other.committed();
        return findUpTo(end, entry, other.idOf(entry.term())) == Presence.ABSENT;
    }

    private boolean usesTermAgain(Lineage other) {
        Map<Long, Long> ids = new HashMap<>();
        termsUpTo(last().term()).forEach(own -> ids.put(own.getTerm(), own.getId()));
        return other.termsUpTo(other.last().term()).stream()
                .anyMatch(its -> ids.getOrDefault(its.getTerm(), its.getId()) != its.getId());
    }
}
