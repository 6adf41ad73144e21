package io.metastore.tests.tenant;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import io.metastore.tests.tenant.Surface.Request;
import io.metastore.tests.tenant.Visitor.Answer;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.Map;
import java.util.TreeMap;

/** HTTP/1.1 with any header Host, which Java's client does not allow. */
final class HttpConnection implements AutoCloseable {
    private final Socket socket;
    private final InputStream input;

    HttpConnection(Socket socket) throws IOException {
        this.socket = socket;
        input = new BufferedInputStream(socket.getInputStream());
    }

    boolean isOpen() {
        return !socket.isClosed();
    }

    /** Of a response in chunks, which may never end, it reads the first and closes. */
    Answer send(Request request, Map<String, String> headers) throws IOException {
        var head = new StringBuilder(request + " HTTP/1.1\r\n");
        headers.forEach((name, value) -> head.append(name + ": " + value + "\r\n"));
        boolean json = request.body().startsWith(ByteString.copyFromUtf8("{"));
        head.append("Content-Type: " + (json ? "application/json" : "text/plain") + "\r\n");
        head.append("Content-Length: " + request.body().size() + "\r\n\r\n");
        socket.getOutputStream()
                .write(
                        ByteString.copyFromUtf8(head.toString())
                                .concat(request.body())
                                .toByteArray());

        String status = line();
        Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (String line = line(); !line.isEmpty(); line = line()) {
            String[] field = line.split(": *", 2);
            fields.put(field[0], field[1]);
        }
        boolean chunked = fields.containsKey("Transfer-Encoding");
        int length =
                chunked
                        ? Integer.parseInt(line(), 16)
                        : Integer.parseInt(fields.getOrDefault("Content-Length", "0"));
        ByteString body = ByteString.copyFrom(input.readNBytes(length));
        if (chunked || "close".equalsIgnoreCase(fields.get("Connection"))) {
            close();
        }
        return new Answer(status + " " + fields, body);
    }

    private String line() throws IOException {
        var line = new ByteArrayOutputStream();
        for (int next = input.read(); next != '\n'; next = input.read()) {
            if (next < 0) {
                throw new EOFException();
            }
            line.write(next);
        }
        return line.toString(ISO_8859_1).strip();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
