package io.metastore.events;

import io.metastore.log.LogLine;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Creates the log lines of a member about its cluster. It compares each observation with the
 * previous ones. It returns nothing if nothing has changed and there is no problem.
 */
public final class ClusterEvents {
    /** The interval for repeating an existing problem. */
    static final long REMINDER_MILLIS = 60_000;

    private final Names names = new Names();
    private final MemberEvents members = new MemberEvents(names);
    private final ReachEvents reach = new ReachEvents(names);
    private final LeaderEvents leader = new LeaderEvents(names);
    private final LagEvents lag = new LagEvents(names);
    private final AlarmEvents alarms = new AlarmEvents(names);
    private @Nullable Moment reminded;

    /** Returns the lines to log now. */
    public List<LogLine> see(Observation sight, Moment now) {
        names.learn(sight.members());
        List<LogLine> lines = new ArrayList<>(members.see(sight));
        lines.addAll(reach.see(sight, now));
        Majority majority = Majority.of(sight.members(), reach.away());
        lines.addAll(leader.see(sight, !majority.isLost(), now));
        lines.addAll(lag.see(sight, now));
        lines.addAll(alarms.see(sight));
        remind(majority, now, lines);
        return lines;
    }

    private void remind(Majority majority, Moment now, List<LogLine> lines) {
        Moment missed = leader.missedSince();
        if (majority.away().isEmpty() && missed == null) {
            reminded = null;
        } else if (reminded == null) {
            reminded = now;
        } else if (now.millisSince(reminded) >= REMINDER_MILLIS) {
            reminded = now;
            lines.add(
                    missed == null || majority.isLost()
                            ? missing(majority, now)
                            : leaderless(missed, now));
        }
    }

    private static LogLine leaderless(Moment missed, Moment now) {
        return LogLine.error(
                "still no leader after %s: reads and writes fail".formatted(now.textSince(missed)));
    }

    private LogLine missing(Majority majority, Moment now) {
        String away = names.of(majority.away(), "and");
        Moment since = reach.since(majority.away());
        String text =
                "%s still unreachable, %s %s; %s"
                        .formatted(
                                away,
                                majority.away().size() > 1 ? "the first for" : "for",
                                now.textSince(since),
                                majority.text(names));
        LogLine line = majority.isLost() ? LogLine.error(text) : LogLine.warn(text);
        return line.fact("since", since.time()).fact("member", away);
    }
}
