package io.metastore.alarm;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The alarms in the applied state. Only the apply thread changes them. Any thread may read them.
 * Reads do not access the engine, so they are cheap enough for every request.
 */
public final class AlarmStore {
    private final Engine engine;
    private final List<Consumer<List<AlarmMember>>> listeners = new CopyOnWriteArrayList<>();
    private volatile List<AlarmMember> raised = List.of();

    /** Loads the alarms in {@code engine}. */
    public AlarmStore(Engine engine) {
        this.engine = engine;
        reload();
    }

    /** Reloads the alarms after the state of the engine was replaced. */
    public void reload() {
        changed(engine);
    }

    /** The raised alarms, sorted by member and type. Immutable. */
    public List<AlarmMember> raised() {
        return raised;
    }

    /** Whether any member has raised an alarm of this type. */
    public boolean isRaised(AlarmType kind) {
        for (AlarmMember alarm : raised) {
            if (alarm.getAlarm() == kind) {
                return true;
            }
        }
        return false;
    }

    public boolean isRaised(AlarmMember alarm) {
        return raised.contains(alarm);
    }

    /**
     * Raises an alarm. It takes effect with the next command. Does nothing if it is already raised.
     */
    public void raise(WriteBatch batch, AlarmMember alarm) {
        batch.put(Keyspace.META, AlarmRows.key(alarm), AlarmRows.EMPTY);
        changed(batch);
    }

    /**
     * Clears an alarm.
     *
     * @return whether the alarm was raised
     */
    public boolean clear(WriteBatch batch, AlarmMember alarm) {
        if (!isRaised(alarm)) {
            return false;
        }
        batch.delete(Keyspace.META, AlarmRows.key(alarm));
        changed(batch);
        return true;
    }

    /**
     * Registers the listener. It gets the raised alarms immediately, and after each change on the
     * apply thread.
     */
    public void onChange(Consumer<List<AlarmMember>> listener) {
        listeners.add(listener);
        listener.accept(raised);
    }

    private void changed(View view) {
        List<AlarmMember> now = AlarmRows.all(view);
        raised = now;
        listeners.forEach(listener -> listener.accept(now));
    }
}
