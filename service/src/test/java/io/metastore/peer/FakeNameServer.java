package io.metastore.peer;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A name server with SRV records, which {@link SrvRecords} asks until it is closed. */
public final class FakeNameServer implements AutoCloseable {
    private static final int HEADER_BYTES = 12;

    private final DatagramSocket server = new DatagramSocket(0, InetAddress.getLoopbackAddress());
    private final Map<String, List<String>> records = new ConcurrentHashMap<>();

    public FakeNameServer() throws IOException {
        System.setProperty(SrvRecords.SERVER, "dns://127.0.0.1:" + server.getLocalPort());
        Thread thread = new Thread(this::serve, "dns");
        thread.setDaemon(true);
        thread.start();
    }

    /**
     * @param targets each as {@code host:port}
     */
    public void put(String name, String... targets) {
        records.put(name, List.of(targets));
    }

    @Override
    public void close() {
        server.close();
        System.clearProperty(SrvRecords.SERVER);
    }

    private void serve() {
        var question = new DatagramPacket(new byte[512], 512);
        try {
            while (true) {
                server.receive(question);
                byte[] bytes = response(question.getData());
                server.send(new DatagramPacket(bytes, bytes.length, question.getSocketAddress()));
            }
        } catch (IOException closed) {
            // The test has ended.
        }
    }

    private byte[] response(byte[] question) throws IOException {
        List<String> labels = new ArrayList<>();
        int end = HEADER_BYTES;
        while (question[end] != 0) {
            labels.add(new String(question, end + 1, question[end], StandardCharsets.US_ASCII));
            end += question[end] + 1;
        }
        List<String> targets = records.getOrDefault(String.join(".", labels), List.of());
        var bytes = new ByteArrayOutputStream();
        var response = new DataOutputStream(bytes);
        response.write(question, 0, 2);
        // A response, with an error for other names; one question, and the records.
        response.writeShort(targets.isEmpty() ? 0x8183 : 0x8180);
        response.writeShort(1);
        response.writeShort(targets.size());
        response.writeInt(0);
        response.write(question, HEADER_BYTES, end + 5 - HEADER_BYTES);
        for (String target : targets) {
            write(response, target.split(":", -1));
        }
        return bytes.toByteArray();
    }

    private static void write(DataOutputStream response, String[] target) throws IOException {
        // The name of the question, SRV, IN, an hour.
        response.writeShort(0xC00C);
        response.writeShort(33);
        response.writeShort(1);
        response.writeInt(3600);
        // The length of the rest, priority, weight, port and host.
        response.writeShort(6 + target[0].length() + 2);
        response.writeShort(10);
        response.writeShort(1);
        response.writeShort(Integer.parseInt(target[1]));
        for (String label : target[0].split("\\.", -1)) {
            response.writeByte(label.length());
            response.writeBytes(label);
        }
        response.writeByte(0);
    }
}
