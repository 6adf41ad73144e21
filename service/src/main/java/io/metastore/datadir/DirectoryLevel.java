package io.metastore.datadir;

import io.metastore.command.DataOwner;

/**
 * The highest level of its cluster that a member has met, and at least that of its files. It is on
 * disk before it takes effect, so that older programs refuse the data directory. It is also known
 * before the log has been applied again after a restart. Any thread.
 */
public final class DirectoryLevel {
    private final ClusterFile file;
    private volatile int level;

    public DirectoryLevel(ClusterFile file) {
        this.file = file;
        this.level = file.read().map(DataOwner::getLayout).orElse(0);
    }

    public int current() {
        return level;
    }

    /** Records a level durably, unless it is that high already. Returns whether it was lower. */
    public synchronized boolean raise(int to) {
        if (to <= level) {
            return false;
        }
        file.update(owner -> owner.setLayout(to));
        level = to;
        return true;
    }
}
