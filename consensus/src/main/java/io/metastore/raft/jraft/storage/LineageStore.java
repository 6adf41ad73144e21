package io.metastore.raft.jraft.storage;

import io.metastore.api.admin.HistoryInfo;
import io.metastore.api.admin.HistoryInfo.Cause;
import io.metastore.jdk.Digests;
import io.metastore.peer.DataFigures;
import io.metastore.peer.LineageRecord;
import io.metastore.peer.TermRecord;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.EntryId;
import io.metastore.raft.Lineage;
import io.metastore.raft.Operations;
import io.metastore.raft.OtherLineageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jboss.logging.Logger;

/**
 * Keeps the {@link Lineage} of this member. The record of a term is on the disk before any entry of
 * that term. How far the log is committed follows later, because a lower bound is enough. Any
 * thread; the synchronized methods wait for the disk.
 */
public final class LineageStore {
    /** Terms that are remembered. For older ones, only the root of the lineage is compared. */
    static final int TERMS_MAX = 512;

    /** Members in each list of the record. Those of the restore come first, and matter most. */
    private static final int MEMBERS_MAX = 128;

    private static final long SAVE_SECONDS = 10;
    private static final Logger LOG = Logger.getLogger(LineageStore.class);

    private final LineageFile file;
    private final HistoryInfo upgraded;
    private final Executor background;
    private final SecureRandom random = new SecureRandom();
    private final Operations operations = new Operations();
    private final AtomicBoolean saveDue = new AtomicBoolean();

    private final Set<Long> served = new CopyOnWriteArraySet<>();
    private final Set<Long> admitted = new CopyOnWriteArraySet<>();

    private volatile Supplier<DataFigures> figures = DataFigures::getDefaultInstance;
    private volatile Lineage saved;
    private volatile EntryId committed;
    private volatile EntryId last = EntryId.NONE;
    private volatile EntryId appended = EntryId.NONE;
    private volatile boolean metOlderProgram;

    /** The term of the leader that this process has last agreed to follow. */
    private volatile TermRecord followed = TermRecord.getDefaultInstance();

    /** The term for which this process has last been a candidate. */
    private volatile TermRecord own = TermRecord.getDefaultInstance();

    /** The ID for the lineage that this member is to begin by force; 0 if there is none. */
    private long forcedId;

    private boolean closed;

    /**
     * Takes over what the file has.
     *
     * @param background runs writes that nobody waits for
     * @throws OtherLineageException if the member was left behind, and forces no new cluster
     */
    LineageStore(LineageFile file, ConsensusConfig config, Executor background) throws IOException {
        LineageRecord stored = file.read();
        if (!stored.getLeftBehind().isEmpty() && !config.forceNewCluster()) {
            throw new OtherLineageException(stored.getLeftBehind(), false);
        }
        this.file = file;
        this.background = background;
        // All members come to the same ID, in whichever order they are upgraded.
        long id =
                ByteBuffer.wrap(
                                Digests.sha256()
                                        .digest(config.group().getBytes(StandardCharsets.UTF_8)))
                        .getLong();
        upgraded =
                HistoryInfo.newBuilder().setId(id).setRootId(id).setCause(Cause.UPGRADED).build();
        saved =
                new Lineage(
                        stored.toBuilder()
                                .setUpgradedRootId(id)
                                .setMemberId(config.self().id())
                                .clearLeftBehind()
                                .build());
        committed = saved.committed();
        served.addAll(stored.getServedIdsList());
        admitted.addAll(stored.getAdmittedIdsList());
        noteOwnService();
        metOlderProgram = stored.getMetOlderProgram();
        forcedId = config.forceNewCluster() ? newId() : 0;
    }

    /** Sets where the figures of the state come from. They are saved with the progress. */
    public void describeWith(Supplier<DataFigures> ofState) {
        figures = ofState;
    }

    /** The lineage at this moment. Its end of the log is the one last told. */
    public Lineage current() {
        EntryId known = committed;
        EntryId end = last;
        Lineage terms = saved;
        var now =
                terms.record().toBuilder()
                        .setCommittedTerm(known.term())
                        .setCommittedIndex(known.index())
                        .setLastTerm(end.term())
                        .setLastIndex(end.index())
                        .setMetOlderProgram(metOlderProgram)
                        .clearServedIds()
                        .addAllServedIds(served)
                        .clearAdmittedIds()
                        .addAllAdmittedIds(admitted);
        terms.term(known.term()).ifPresent(term -> now.setHistory(term.getHistory()));
        if (!now.hasHistory() && isForgotten(known, terms)) {
            // A new member replays entries from before the terms that its leader remembers.
            now.setHistory(terms.record().getTerms(0).getHistory());
        }
        if (!now.hasHistory() && (known.term() > 0 || isOfOlderProgram(end))) {
            now.setHistory(upgraded);
        }
        return new Lineage(now.build());
    }

    private boolean isOfOlderProgram(EntryId entry) {
        return entry.term() > 0 && saved.term(entry.term()).isEmpty() && !isForgotten(entry, saved);
    }

    /** A lost election takes the place of a term for a while, so a full list may lack a few. */
    private static boolean isForgotten(EntryId entry, Lineage terms) {
        return entry.term() > 0
                && terms.record().getTermsCount() > TERMS_MAX / 2
                && entry.term() < terms.record().getTerms(0).getTerm();
    }

    public TermRecord followed() {
        return followed;
    }

    public TermRecord own() {
        return own;
    }

    public Operations operations() {
        return operations;
    }

    /** Notes an entry that is being written to the log. Cheap. */
    public void appended(EntryId entry) {
        appended = entry;
    }

    /**
     * Like {@link #current}, up to the last entry written. A leader may have acknowledged that one
     * already.
     */
    public Lineage withAppended() {
        EntryId end = last.max(appended);
        return new Lineage(
                current().record().toBuilder()
                        .setLastTerm(end.term())
                        .setLastIndex(end.index())
                        .build());
    }

    /** Notes where the log ends. */
    public void endsAt(EntryId entry) {
        last = entry;
        if (isOfOlderProgram(entry)) {
            metOlderProgram();
        }
    }

    /**
     * Notes that an entry is committed. Called by one thread at a time. Cheap, except once after a
     * restore.
     */
    public void committed(EntryId entry) {
        EntryId before = committed;
        if (!entry.isAfter(before)) {
            return;
        }
        committed = entry;
        if (before.term() == 1 && entry.term() > 1 && saved.isFreshlyRestored()) {
            // The others must be able to learn that this member has joined before it serves.
            saveProgress();
        } else if (entry.term() > before.term()) {
            // Lineages part between two terms, so this is what tells them apart after a crash.
            saveIn(0);
        } else if (!saveDue.get() && saveDue.compareAndSet(false, true)) {
            saveIn(SAVE_SECONDS);
        }
    }

    /** Notes that a leader with a program below level 9 has written to the log. */
    void metOlderProgram() {
        if (!metOlderProgram) {
            metOlderProgram = true;
            saveIn(0);
        }
    }

    /** See {@link io.metastore.raft.Consensus#learnFrom}. */
    public void learnFrom(Lineage other) {
        Lineage now = current();
        if (now.info().getRootId() != other.info().getRootId()) {
            return;
        }
        note(admitted, other.record().getAdmittedIdsList());
        // A fresh member may yet become part of another restore than the other one.
        if (!now.isFreshlyRestored()) {
            note(served, other.record().getServedIdsList());
        }
    }

    private void note(Set<Long> known, List<Long> ids) {
        int before = known.size();
        ids.stream().takeWhile(id -> known.size() < MEMBERS_MAX).forEach(known::add);
        if (known.size() > before) {
            saveIn(0);
        }
    }

    /** Only what is on the disk counts: no crash may make a listed member look freshly restored. */
    private void noteOwnService() {
        if (saved.info().getCause() == Cause.RESTORED && !saved.isFreshlyRestored()) {
            served.add(saved.record().getMemberId());
        }
    }

    /** Draws the ID of a term in which this member is a candidate. */
    public synchronized void campaign(long term, EntryId end) throws IOException {
        if (followed.getTerm() == term || end.term() >= term) {
            // The leader of this term has called while the library prepared the election.
            return;
        }
        endsAt(end);
        TermRecord drawn =
                TermRecord.newBuilder()
                        .setTerm(term)
                        .setId(newId())
                        .setPreviousTerm(end.term())
                        .setPreviousIndex(end.index())
                        .setHistory(infoAfter(end))
                        .build();
        followed = TermRecord.getDefaultInstance();
        saveWith(List.of(drawn));
        own = drawn;
    }

    private HistoryInfo infoAfter(EntryId end) {
        var begun = HistoryInfo.newBuilder().setUnixSeconds(System.currentTimeMillis() / 1000);
        if (end.term() == 0) {
            long id = newId();
            return begun.setId(id).setRootId(id).setCause(Cause.FOUNDED).build();
        }
        Lineage now = current();
        HistoryInfo before = now.term(end.term()).map(TermRecord::getHistory).orElse(now.info());
        if (before.getId() == forcedId) {
            forcedId = 0;
        }
        if (forcedId == 0 && end.term() == 1 && before.getCause() == Cause.RESTORED) {
            // The first leader tells this restore from all others of the same backup.
            return before.toBuilder().setId(newId()).build();
        }
        return forcedId == 0
                ? before
                : begun.setId(forcedId)
                        .setRootId(before.getRootId())
                        .setCause(Cause.FORCED)
                        .build();
    }

    /** Takes over the terms of a leader, before its entries are accepted. */
    public synchronized void follow(long term, Lineage leader) throws IOException {
        // A late request of the last leader must not drop the term of this candidate.
        if (term < followed.getTerm() || term < own.getTerm()) {
            return;
        }
        metOlderProgram |= leader.record().getMetOlderProgram();
        note(admitted, leader.record().getAdmittedIdsList());
        saveWith(leader.termsUpTo(term));
        followed = leader.term(term).orElse(TermRecord.newBuilder().setTerm(term).build());
    }

    /** Drops the terms that the log does not lead through, such as those of lost elections. */
    private void saveWith(List<TermRecord> added) throws IOException {
        Lineage now = current();
        NavigableMap<Long, TermRecord> kept = new TreeMap<>();
        Stream.of(now.termsUpTo(now.committed().term()), now.termsUpTo(last.term()), added)
                .flatMap(List::stream)
                .forEach(term -> kept.put(term.getTerm(), term));
        while (kept.size() > TERMS_MAX) {
            kept.pollFirstEntry();
        }
        List<TermRecord> terms = List.copyOf(kept.values());
        if (!terms.equals(now.record().getTermsList())) {
            save(now.record().toBuilder().clearTerms().addAllTerms(terms).build());
        }
    }

    /** See {@link io.metastore.raft.Consensus#leftBehind}. */
    public synchronized void leftBehind(String message) {
        trySave(current().record().toBuilder().setLeftBehind(message).build());
    }

    /** Writes what is left. Nothing is written afterwards. */
    public synchronized void close() {
        saveProgress();
        closed = true;
    }

    private void saveIn(long seconds) {
        CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, background)
                .execute(this::saveProgress);
    }

    private synchronized void saveProgress() {
        saveDue.set(false);
        if (closed) {
            return;
        }
        LineageRecord stored = saved.record();
        DataFigures now = figures.get();
        if (committed.isAfter(saved.committed())
                || metOlderProgram != stored.getMetOlderProgram()
                || served.size() > stored.getServedIdsCount()
                || admitted.size() > stored.getAdmittedIdsCount()
                || now.getIndex() > stored.getFigures().getIndex()) {
            trySave(current().with(now).record());
        }
    }

    private void trySave(LineageRecord next) {
        try {
            save(next);
        } catch (IOException e) {
            // The disk may be full. What the file has stays true.
            LOG.warnf("cannot write %s: %s", file.path(), e);
        }
    }

    private void save(LineageRecord next) throws IOException {
        if (closed) {
            return;
        }
        operations.begin();
        try {
            file.write(next);
            saved = new Lineage(next);
            noteOwnService();
        } finally {
            operations.end();
        }
    }

    /** Never 0, which stands for an unknown ID. */
    private long newId() {
        return random.nextLong() | 1;
    }
}
