package io.metastore.level;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.WireFormat;
import io.metastore.api.EtcdError;
import io.metastore.command.Command;
import io.metastore.command.CommandList;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that all members read the same in a command. Protobuf ignores fields that it does not
 * know, so members of different versions would otherwise diverge without noticing.
 *
 * <p>The checks walk over the encoded command and skip its keys and values, so their cost does not
 * depend on the size. Any thread.
 */
public final class CommandFields {
    /**
     * The maximum nesting depth of messages. The parsers of requests allow 100 levels, and an entry
     * adds two more. An entry must always accept what a request parser has accepted.
     */
    public static final int NESTING_MAX = 200;

    /** With the levels of this program. */
    public static final CommandFields KNOWN = new CommandFields(levelsOfFields());

    private static final String OWN_PACKAGE = Command.getDescriptor().getFile().getPackage();

    /** A field that a walk has stopped at; without a descriptor if it is unknown. */
    private record Found(Descriptor message, int number, @Nullable FieldDescriptor field) {}

    private final Map<String, Integer> levels;
    private final int highest;

    /**
     * @param levels the level of each field that needs more than 0, by its full name
     */
    public CommandFields(Map<String, Integer> levels) {
        this.levels = Map.copyOf(levels);
        this.highest = levels.values().stream().reduce(0, Math::max);
    }

    private static Map<String, Integer> levelsOfFields() {
        Map<String, Integer> levels = new HashMap<>();
        for (Level level : Level.values()) {
            level.fields().forEach(field -> levels.put(field, level.number()));
        }
        return levels;
    }

    /**
     * Encodes a command for the log, without the unknown fields of the client's request. A later
     * version of etcd's interface may give them a meaning.
     *
     * @throws io.metastore.api.EtcdException if the command needs a higher level of the cluster
     */
    public byte[] encode(Command command, int level) {
        byte[] encoded = command.toByteArray();
        try {
            Found found =
                    find(
                            CodedInputStream.newInstance(encoded),
                            Command.getDescriptor(),
                            message -> true,
                            (message, field) ->
                                    field == null || (level < highest && levelOf(field) > level));
            if (found == null) {
                return encoded;
            } else if (found.field() != null) {
                throw EtcdError.LEVEL_TOO_LOW.exception();
            }
            var input = CodedInputStream.newInstance(encoded);
            input.setRecursionLimit(NESTING_MAX);
            return encode(
                    DiscardUnknownFieldsParser.wrap(Command.parser()).parseFrom(input), level);
        } catch (IOException e) {
            throw new IllegalStateException("a command cannot be read back", e);
        }
    }

    private int levelOf(FieldDescriptor field) {
        return levels.getOrDefault(field.getFullName(), 0);
    }

    /**
     * Checks an encoded {@link CommandList}. Unknown fields in etcd's requests pass: the programs
     * of level 0 have left those of their clients in the log, and they mean nothing.
     *
     * @throws IllegalStateException if one of MetaStore's own messages has an unknown field
     */
    public static void requireKnown(CodedInputStream commands) throws IOException {
        Found found =
                find(
                        commands,
                        CommandList.getDescriptor(),
                        // No message of etcd contains one of ours.
                        message -> message.getFile().getPackage().startsWith(OWN_PACKAGE),
                        (message, field) -> field == null);
        if (found != null) {
            throw new IllegalStateException(
                    ("the log contains field %d of %s, which this version does not know. Install"
                                    + " the version of MetaStore that the other members run")
                            .formatted(found.number(), found.message().getFullName()));
        }
    }

    /** The first wanted field of the entered messages. An unknown one is passed as null. */
    private static @Nullable Found find(
            CodedInputStream input,
            Descriptor message,
            Predicate<Descriptor> entered,
            BiPredicate<Descriptor, @Nullable FieldDescriptor> wanted)
            throws IOException {
        for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
            FieldDescriptor field = field(message, tag);
            if (wanted.test(message, field)) {
                return new Found(message, WireFormat.getTagFieldNumber(tag), field);
            }
            if (field == null
                    || field.getType() != FieldDescriptor.Type.MESSAGE
                    || !entered.test(field.getMessageType())) {
                input.skipField(tag);
                continue;
            }
            int outerLimit = input.pushLimit(input.readRawVarint32());
            Found inside = find(input, field.getMessageType(), entered, wanted);
            if (inside != null) {
                return inside;
            }
            input.popLimit(outerLimit);
        }
        return null;
    }

    /** To a parser, a known number with another type is an unknown field, too. */
    private static @Nullable FieldDescriptor field(Descriptor message, int tag) {
        FieldDescriptor field = message.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
        if (field == null) {
            return null;
        }
        int type = WireFormat.getTagWireType(tag);
        boolean packed = field.isPackable() && type == WireFormat.WIRETYPE_LENGTH_DELIMITED;
        return packed || type == field.getLiteType().getWireType() ? field : null;
    }
}
