package io.metastore.node.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.node.access.Caller;
import io.metastore.undo.actions.Action;
import io.metastore.undo.actions.Removal;
import io.metastore.undo.plan.Answers;
import io.metastore.undo.plan.Permits;
import io.metastore.undo.plan.Plan;
import io.metastore.undo.plan.Planner;
import java.util.List;
import java.util.Optional;

/** Makes the plan of a job, on its thread. */
public interface Planning {

    Permits permits();

    Planned plan(Planner.Setting setting, Caller caller);

    /**
     * A plan, and how it came about.
     *
     * @param revision the one that it goes back to
     * @param seen the one that it has compared with
     * @param passedOver whether it lacks keys that were asked for, because the caller may not read
     *     or write them
     * @param forbidden whether it has keys that the caller may not write
     * @param next the first key that the plan had no room for
     */
    record Planned(
            Plan plan,
            long revision,
            long seen,
            boolean passedOver,
            boolean forbidden,
            Optional<ByteString> next,
            Around around) {}

    /**
     * What a plan for an action leaves to its caller.
     *
     * @param questions those without an answer
     * @param beside what else happened in its seconds
     * @param mayBeCut whether it may have had more changes among compacted ones
     * @param restricted whether the caller sees only a part of its folder. The action is then what
     *     has happened in that part, so the plan lacks nothing
     */
    record Around(
            List<Answers.Question> questions,
            List<Removal> removals,
            List<Action> beside,
            boolean mayBeCut,
            boolean restricted) {
        static final Around NOTHING = new Around(List.of(), List.of(), List.of(), false, false);
    }

    static boolean mayWrite(Caller caller, ByteString key) {
        return caller.refusal(check -> check.put(PutRequest.newBuilder().setKey(key).build()))
                == null;
    }
}
