package io.metastore.apply;

import com.google.protobuf.Message;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.command.Command;
import io.metastore.command.LevelRaise;
import io.metastore.engine.WriteBatch;
import io.metastore.level.Level;
import io.metastore.member.MemberRows;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.TimeWriter;
import io.metastore.mvcc.hash.RunningHash;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Applies the commands of an entry in one write batch. This is deterministic: the same entries in
 * the same order lead to the same state on every member. An {@link EtcdException} rejects a command
 * before it has changed anything. Any other exception means that the state cannot be trusted, and
 * must stop the member. Confined to the apply thread.
 */
public final class Applier {
    private final StateStores stores;
    private final LongFunction<ResponseHeader> headers;
    private final BooleanSupplier prevKvWatched;
    private IntFunction<@Nullable Applier> tenants = number -> null;

    /**
     * @param headers creates the response header of this member for a revision
     * @param prevKvWatched whether watchers want previous versions. If so, puts read them, which
     *     affects neither the state nor the responses
     */
    public Applier(
            StateStores stores,
            LongFunction<ResponseHeader> headers,
            BooleanSupplier prevKvWatched) {
        this.stores = stores;
        this.headers = headers;
        this.prevKvWatched = prevKvWatched;
    }

    /**
     * Lets this applier of "default" pass on the commands of other tenants.
     *
     * @param appliers has those of all tenants that existed after the entry before, by number
     */
    public void includeTenants(IntFunction<@Nullable Applier> appliers) {
        tenants = appliers;
    }

    /**
     * Applies an entry to the batch. The caller commits the batch.
     *
     * @param answers the commands whose clients wait for a response. This does not affect the state
     * @param applied called after each command
     */
    public EntryResult apply(
            Entry entry,
            long index,
            WriteBatch batch,
            Answers answers,
            BiConsumer<Command, Outcome> applied) {
        if (!ProposerTable.admit(batch, entry.proposerId(), entry.sequence(), index)) {
            return EntryResult.RETRY;
        }
        stores.tenants().moveClock(batch, entry.leaseClockMillis());
        Part own = new Part(entry, batch, batch);
        var others = new TenantParts(this, entry, batch, tenants);
        List<Outcome> outcomes = new ArrayList<>(entry.commands().size());
        for (Command command : entry.commands()) {
            AnswerRoom room = answers.roomFor(outcomes.size());
            Outcome outcome =
                    command.getTenant() == 0 && !command.hasTenantChange()
                            ? own.carryOut(command, room)
                            : others.carryOut(command, room);
            outcomes.add(outcome);
            applied.accept(command, outcome);
        }
        return own.end(outcomes, others.end());
    }

    /** The commands of an entry that concern the state of this applier. */
    final class Part {
        private final Entry entry;
        private final WriteBatch batch;
        private final WriteBatch cluster;
        private final RunningHash hashed;
        final ApplyContext context;

        Part(Entry entry, WriteBatch batch, WriteBatch cluster) {
            this.cluster = cluster;
            this.entry = entry;
            this.batch = batch;
            hashed = new RunningHash(batch);
            context =
                    new ApplyContext(
                            hashed,
                            stores.keys(),
                            stores.leases().write(hashed),
                            headers,
                            prevKvWatched.getAsBoolean());
            context.beginEntry(entry);
            // The leases of a standby do not age, so its backups have their full time.
            if (stores.standby().isPrimary()) {
                context.leases().moveClock(entry.leaseClockMillis());
            }
        }

        StateStores stores() {
            return stores;
        }

        Outcome carryOut(Command command, @Nullable AnswerRoom room) {
            context.beginAnswer(room);
            context.spending =
                    command.hasAllowance()
                            ? new Spending(
                                    command.getAllowance(),
                                    new Spending.Books(hashed, cluster, stores.alarms()))
                            : Spending.FREE;
            return outcome(command, context);
        }

        EntryResult end(List<Outcome> outcomes, EntryResult.Tenants others) {
            if (stores.level().isAtLeast(Level.TIMES)) {
                TimeWriter.record(batch, context.undatedAfter(), entry.unixSeconds());
                if (context.isCompacted()) {
                    TimeWriter.compact(batch);
                }
            }
            hashed.end();
            return new EntryResult(
                    outcomes,
                    context.changes(),
                    context.changesLeftOut(),
                    context.expiredLeases(),
                    context.isCompacted(),
                    context.haveMembersChanged(),
                    others);
        }
    }

    StateStores stores() {
        return stores;
    }

    /**
     * Applies one command from etcd's log, which has neither proposers nor a lease clock. A batch
     * may contain several such commands.
     */
    public Outcome carryOut(Command command, WriteBatch batch) {
        return outcome(
                command,
                new ApplyContext(
                        batch, stores.keys(), stores.leases().write(batch), headers, false));
    }

    /** Whether the author of a command has the permissions that it needs now. */
    public boolean permits(Command command, WriteBatch batch) {
        try {
            CommandPermissions.check(stores.auth().state(), command, batch);
            return true;
        } catch (EtcdException e) {
            return false;
        }
    }

    private Outcome outcome(Command command, ApplyContext context) {
        if (!stores.standby().isPrimary() && Guards.needsPrimary(command)) {
            return new Outcome.NotPrimary(stores.standby().applied().getPrimary());
        }
        try {
            Message response =
                    command.hasIdentity()
                            ? IdentifiedTxn.apply(
                                    command, context, stores.retryLimits(), this::dispatch)
                            : dispatch(command, context);
            return context.isAnswerTooLarge()
                    ? new Outcome.TooLarge()
                    : new Outcome.Answered(response);
        } catch (EtcdException e) {
            return new Outcome.Refused(e.error());
        }
    }

    private Message dispatch(Command command, ApplyContext context) {
        CommandPermissions.check(stores.auth().state(), command, context.batch());
        Guards.check(stores.alarms(), command);
        if (!stores.isDefault()) {
            Guards.checkOfTenant(stores.clusterAlarms(), command);
            context.spending.settle(RequestCosts.stored(command));
        }
        return switch (command.getRequestCase()) {
            case PUT -> KvApplier.put(context, command.getPut());
            case DELETE_RANGE -> KvApplier.deleteRange(context, command.getDeleteRange());
            case TXN -> TxnApplier.apply(context, command.getTxn());
            case COMPACTION -> KvApplier.compact(context, command.getCompaction());
            case LEASE_GRANT -> LeaseApplier.grant(context, command.getLeaseGrant());
            case LEASE_REVOKE -> LeaseApplier.revoke(context, command.getLeaseRevoke());
            case LEASE_KEEP_ALIVE -> LeaseApplier.keepAlive(context, command.getLeaseKeepAlive());
            case LEASE_EXPIRY -> LeaseApplier.expire(context, command.getLeaseExpiry());
            case LEASE_CLOCK_TICK -> command.getLeaseClockTick();
            case CLUSTER_BOOTSTRAP,
                    MEMBER_PUBLICATION,
                    MEMBER_ADDITION,
                    MEMBER_REMOVAL,
                    MEMBER_REPLACEMENT,
                    MEMBER_UPDATE,
                    MEMBER_PROMOTION,
                    MEMBER_SURVIVAL ->
                    MemberApplier.apply(context, stores.members(), command);
            case LEVEL_RAISE -> raiseLevel(command.getLevelRaise(), context.batch());
            case MODE_CHANGE -> new ModeApplier(context, stores).apply(command.getModeChange());
            case IMPORT_PART -> new ImportApplier(context, stores).apply(command.getImportPart());
            case INDEX_CHANGE -> stores.indexes().apply(context.batch(), command.getIndexChange());
            case ALARM -> AlarmApplier.apply(context, stores.alarms(), command.getAlarm());
            case AUTH_ENABLE,
                    AUTH_DISABLE,
                    AUTH_TOKEN_KEY,
                    AUTH_TOKEN_USE,
                    AUTH_USER_ADD,
                    AUTH_USER_DELETE,
                    AUTH_USER_CHANGE_PASSWORD,
                    AUTH_USER_GRANT_ROLE,
                    AUTH_USER_REVOKE_ROLE,
                    AUTH_ROLE_ADD,
                    AUTH_ROLE_DELETE,
                    AUTH_ROLE_GRANT_PERMISSION,
                    AUTH_ROLE_REVOKE_PERMISSION ->
                    AuthApplier.apply(context, stores.auth(), command);
            case TENANT_CHANGE -> throw new IllegalStateException("it concerns several states");
            case REQUEST_NOT_SET ->
                    throw new IllegalStateException(
                            "log entry carries a command that this version does not know");
        };
    }

    /** Returns the level afterwards. */
    private LevelRaise raiseLevel(LevelRaise raise, WriteBatch batch) {
        if (MemberRows.all(batch).stream()
                .allMatch(member -> raise.getMemberIdsList().contains(member.getID()))) {
            stores.level().raise(batch, raise.getLevel());
            if (stores.level().isAtLeast(Level.LARGE_STORES)) {
                RunningHash.begin(batch);
            }
        }
        return LevelRaise.newBuilder().setLevel(stores.level().current()).build();
    }
}
