package io.metastore.cli.output;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.text.ControlCharacters;
import java.util.List;

/** Builds output line by line. Keys and values stay bytes. */
public final class Lines {
    private final ByteString.Output bytes = ByteString.newOutput();
    private final boolean hex;
    private final boolean safe;

    /**
     * @param hex whether keys, values and IDs are shown in hexadecimal
     * @param safe whether bytes that could change the state of a terminal are escaped
     */
    Lines(boolean hex, boolean safe) {
        this.hex = hex;
        this.safe = safe;
    }

    public void line(String text) {
        line(ByteString.copyFromUtf8(text));
    }

    /** One line. On a terminal, it stays one, whatever the names in it contain. */
    public void line(ByteString text) {
        line(text, "");
    }

    /** Whole lines, whose other control characters are escaped. */
    void text(String lines) {
        write(ByteString.copyFromUtf8(ControlCharacters.escapedInLines(lines)));
    }

    /** Like {@link #line(ByteString)}, after a tab. */
    public void indented(ByteString text) {
        bytes.write('\t');
        line(text);
    }

    private void line(ByteString text, String kept) {
        write(safe ? ByteString.copyFromUtf8(GoQuote.forTerminal(text, kept)) : text);
        bytes.write('\n');
    }

    private void write(ByteString text) {
        try {
            text.writeTo(bytes);
        } catch (java.io.IOException e) {
            throw new IllegalStateException("memory cannot fail", e);
        }
    }

    /** A key and its value, each in its own line. */
    public void pair(KeyValue pair, boolean valueOnly) {
        if (!valueOnly) {
            key("", pair.getKey());
        }
        value(pair.getValue());
    }

    /** A key on its own line, after a text of this program. */
    public void key(String before, ByteString key) {
        line(ByteString.copyFromUtf8(before).concat(shown(key)));
    }

    /** A key and further columns in one line, with tabs between them. */
    public void columns(ByteString key, List<String> others) {
        ByteString last = shown(key);
        for (String next : others) {
            write(safe ? ByteString.copyFromUtf8(GoQuote.forTerminal(last, "")) : last);
            bytes.write('\t');
            last = ByteString.copyFromUtf8(next);
        }
        line(last);
    }

    /** A value, which keeps its lines and tabs. */
    public void value(ByteString value) {
        line(shown(value), "\n\t");
    }

    private ByteString shown(ByteString text) {
        if (!hex) {
            return text;
        }
        var escaped = new StringBuilder();
        for (byte each : text) {
            escaped.append("\\x%02x".formatted(each));
        }
        return ByteString.copyFromUtf8(escaped.toString());
    }

    /** A field of the format {@code fields}. */
    public void field(String name, Object value) {
        line("\"%s\" : %s".formatted(name, value));
    }

    public void quotedField(String name, ByteString value) {
        field(name, GoQuote.of(value));
    }

    public void quotedField(String name, String value) {
        quotedField(name, ByteString.copyFromUtf8(value));
    }

    /** The ID of a cluster or member. */
    public void idField(String name, long id) {
        field(name, hex ? Long.toHexString(id) : Long.toUnsignedString(id));
    }

    public void leaseField(String name, long lease) {
        field(name, hex ? "%016x".formatted(lease) : Long.toString(lease));
    }

    public void header(ResponseHeader header) {
        idField("ClusterID", header.getClusterId());
        idField("MemberID", header.getMemberId());
        if (header.getRevision() > 0) {
            field("Revision", header.getRevision());
        }
        field("RaftTerm", Long.toUnsignedString(header.getRaftTerm()));
    }

    /**
     * All fields of a key.
     *
     * @param prefix a prefix for the names of the fields
     */
    public void keyFields(String prefix, KeyValue pair) {
        quotedField(prefix + "Key", pair.getKey());
        field(prefix + "CreateRevision", pair.getCreateRevision());
        field(prefix + "ModRevision", pair.getModRevision());
        field(prefix + "Version", pair.getVersion());
        quotedField(prefix + "Value", pair.getValue());
        leaseField(prefix + "Lease", pair.getLease());
    }

    public byte[] toBytes() {
        return bytes.toByteString().toByteArray();
    }
}
