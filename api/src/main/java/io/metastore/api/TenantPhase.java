package io.metastore.api;

import static io.metastore.api.TenantPhase.Clients.LET_IN;
import static io.metastore.api.TenantPhase.Clients.TURNED_AWAY;
import static io.metastore.api.TenantPhase.Clients.WAIT;

import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantPlace;
import java.util.List;

/**
 * What a tenant is in one cluster. Members, commands and the operator all judge by this value,
 * which follows from the tenant's place and mode (ADR 0075 has the table).
 */
public enum TenantPhase {
    SERVING(LET_IN, true, true, TenantPlace.HERE),
    STANDBY(LET_IN, true, true, TenantPlace.HERE),
    /** It waits for a restore, or for the end of its first copy. */
    LOADING(LET_IN, true, true, TenantPlace.HERE),
    /** The copy that a restore loads beside the tenant. */
    RESTORING(LET_IN, false, false, TenantPlace.COPYING),
    /** The source of a move, while the target takes its copy. */
    SENDING(LET_IN, true, true, TenantPlace.HERE),
    /** The source finishes the calls that have begun. */
    LEAVING(TURNED_AWAY, true, true, TenantPlace.HERE),
    /** The source takes no more writes, and cannot know whether the target does. */
    YIELDED(TURNED_AWAY, true, true, TenantPlace.LEAVING),
    /** What the source keeps for a day. */
    GONE(TURNED_AWAY, false, false, TenantPlace.GONE),
    /** The target of a move takes its copy. */
    COPYING(TURNED_AWAY, false, true, TenantPlace.COPYING),
    /** The address leads to the target, which lacks the last writes. */
    ARRIVING(WAIT, false, true, TenantPlace.COPYING),
    /** The target has taken over, so the move cannot be undone. */
    ARRIVED(LET_IN, true, true, TenantPlace.HERE);

    /** What a new request meets. One that is let in still needs a primary for a write. */
    public enum Clients {
        LET_IN,
        WAIT,
        TURNED_AWAY
    }

    private final Clients clients;
    private final boolean home;
    private final boolean holdsQuota;
    private final TenantPlace saved;

    TenantPhase(Clients clients, boolean home, boolean holdsQuota, TenantPlace saved) {
        this.clients = clients;
        this.home = home;
        this.holdsQuota = holdsQuota;
        this.saved = saved;
    }

    public static TenantPhase of(TenantInfo tenant) {
        boolean moves = !tenant.getOtherCluster().isEmpty();
        return of(tenant.getName(), tenant.getPlace(), moves, tenant.getMode());
    }

    /**
     * The phase for what a cluster stores.
     *
     * @param moves whether the tenant names another cluster
     * @param mode primary, loading or standby, in any case
     */
    public static TenantPhase of(String name, TenantPlace place, boolean moves, String mode) {
        boolean primary = mode.equalsIgnoreCase("primary");
        if (name.endsWith(TenantNames.RESTORE)) {
            return RESTORING;
        }
        TenantPhase waiting = mode.equalsIgnoreCase("loading") ? LOADING : STANDBY;
        return switch (place) {
            case HERE -> !primary ? waiting : moves ? SENDING : SERVING;
            case LEAVING -> primary ? LEAVING : YIELDED;
            case ARRIVING -> primary ? ARRIVED : ARRIVING;
            case GONE -> GONE;
            case COPYING, UNRECOGNIZED -> COPYING;
        };
    }

    public boolean is(TenantPhase... phases) {
        return List.of(phases).contains(this);
    }

    public Clients clients() {
        return clients;
    }

    /** Whether the data here counts, so that agents and followers copy it. */
    public boolean isHome() {
        return home;
    }

    /** Whether the cluster keeps the room of its quota free. */
    public boolean holdsQuota() {
        return holdsQuota;
    }

    /** Its place in a snapshot, which has no modes. Nothing is restored of one that is COPYING. */
    public TenantPlace saved() {
        return saved;
    }

    /** Whether it is at home and in no move. Only then can it be restored. */
    public boolean isSettled() {
        return is(SERVING, STANDBY, LOADING);
    }

    /** Whether it is moving away, or has done so. */
    public boolean isSource() {
        return is(SENDING, LEAVING, YIELDED, GONE);
    }

    /** Whether it can be removed without leaving a move undecided. */
    public boolean isRemovable() {
        return isSettled() || is(RESTORING, COPYING, GONE);
    }
}
