package io.metastore.raft;

/** Names an entry within one lineage. Entries are ordered as Raft orders the ends of logs. */
public record EntryId(long term, long index) {
    /** The place before the first entry. */
    public static final EntryId NONE = new EntryId(0, 0);

    public boolean isAfter(EntryId other) {
        return term == other.term ? index > other.index : term > other.term;
    }

    public EntryId max(EntryId other) {
        return other.isAfter(this) ? other : this;
    }
}
