package io.metastore.node.disk;

import io.metastore.peer.DiskRoom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * The disks of the other voters, and what the cluster accepts with them. Each member stores every
 * write, so rejecting the clients of one member would spare its disk nothing. Data may be added as
 * long as one voter has room to lead, and a majority has half of its reserve left.
 *
 * @param rooms of the other voters that respond
 * @param majority the number of voters that a write needs
 */
public record OtherDisks(List<DiskRoom> rooms, int majority, Part part) {
    static final OtherDisks NONE = new OtherDisks(List.of(), 1, Part.LEADER);

    /** The part of this member. */
    public enum Part {
        LEARNER,
        FOLLOWER,
        /** Leads, and could hand over to a voter with room. */
        REPLACEABLE_LEADER,
        /** Leads, and has to stay. */
        LEADER
    }

    public OtherDisks {
        rooms = List.copyOf(rooms);
    }

    /** Which requests the cluster accepts. */
    DiskSpace.Level levelWith(DiskRoom own) {
        List<DiskRoom> voters = new ArrayList<>(rooms);
        if (part != Part.LEARNER || voters.isEmpty()) {
            voters.add(own);
        }
        Collections.sort(voters);
        DiskRoom ofLeader = part == Part.LEADER ? own : voters.get(0);
        DiskRoom ofMajority = voters.get(Math.min(majority, voters.size()) - 1);
        if (ofLeader == DiskRoom.BELOW_QUARTER || ofMajority == DiskRoom.BELOW_QUARTER) {
            return DiskSpace.Level.EXHAUSTED;
        }
        return ofLeader != DiskRoom.SUFFICIENT || ofMajority == DiskRoom.BELOW_HALF
                ? DiskSpace.Level.LOW
                : DiskSpace.Level.ENOUGH;
    }
}
