package io.metastore.node.health;

/**
 * How long the same thing has been pending. It counts looks instead of reading a clock, so a pause
 * of the whole process adds nothing. One thread looks, any thread reads.
 */
final class Wait {
    private long pending;
    private volatile long millis;

    /**
     * @param now what is pending at this look; 0 if nothing is
     */
    void look(long now) {
        millis = now != 0 && now == pending ? millis + MemberHealth.TICK_MILLIS : 0;
        pending = now;
    }

    void look(boolean isPending) {
        look(isPending ? 1 : 0);
    }

    long millis() {
        return millis;
    }
}
