package io.metastore.s3;

import io.metastore.jdk.Digests;
import java.io.ByteArrayInputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.AbortMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/**
 * A multipart upload with one part in memory at a time. The object appears, and replaces an
 * existing one, when {@link #complete} returns. Closing the upload before that discards it. Used by
 * one thread.
 */
public final class ObjectUpload implements AutoCloseable {
    /** S3 requires at least 5 MiB for all parts except the last. */
    private static final int PART_BYTES_MIN = 8 * 1024 * 1024;

    private static final int PARTS_MAX = 10_000;
    private static final int NOT_FOUND = 404;
    private static final String PERMISSION = "s3:PutObject";

    /** The metadata by which an upload recognizes its object. */
    private static final String MARK = "metastore-upload";

    private final S3Client client;
    private final Requests requests;
    private final ObjectLocation location;
    private final String mark = UUID.randomUUID().toString();
    private final String id;
    private final byte[] part;
    private final List<CompletedPart> parts = new ArrayList<>();
    private int partBytes;
    private boolean completed;

    ObjectUpload(S3Client client, Requests requests, ObjectLocation location, long bytesExpected) {
        this.client = client;
        this.requests = requests;
        this.location = location;
        this.part = new byte[partBytes(bytesExpected)];
        Consumer<CreateMultipartUploadRequest.Builder> create =
                request ->
                        request.bucket(location.bucket())
                                .key(location.key())
                                .metadata(Map.of(MARK, mark));
        this.id =
                requests.send(
                        location,
                        PERMISSION,
                        () -> client.createMultipartUpload(create).uploadId());
    }

    /** Returns a part size that allows for twice the expected size. Larger if none is expected. */
    static int partBytes(long bytesExpected) {
        return bytesExpected == 0
                ? 2 * PART_BYTES_MIN
                : Math.toIntExact(Math.max(PART_BYTES_MIN, 2 * bytesExpected / PARTS_MAX));
    }

    /** Appends the remaining bytes of the buffer. */
    public void write(ByteBuffer bytes) {
        while (bytes.hasRemaining()) {
            if (partBytes == part.length) {
                send();
            }
            int count = Math.min(bytes.remaining(), part.length - partBytes);
            bytes.get(part, partBytes, count);
            partBytes += count;
        }
    }

    /** Completes the upload, which makes the object visible. */
    public void complete() {
        send();
        completed = requests.send(location, PERMISSION, this::join);
    }

    private boolean join() {
        try {
            client.completeMultipartUpload(
                    request ->
                            request.bucket(location.bucket())
                                    .key(location.key())
                                    .uploadId(id)
                                    .multipartUpload(all -> all.parts(parts)));
            return true;
        } catch (S3Exception e) {
            // If a response is lost, the request is repeated and finds the upload gone.
            if (e.statusCode() == NOT_FOUND && isStored()) {
                return true;
            }
            throw e;
        }
    }

    /** Whether the object is known to be the result of this upload. */
    private boolean isStored() {
        try {
            var response =
                    client.getObjectAsBytes(
                                    request ->
                                            request.bucket(location.bucket())
                                                    .key(location.key())
                                                    .range("bytes=0-0"))
                            .response();
            return response.metadata().entrySet().stream()
                    .anyMatch(e -> MARK.equalsIgnoreCase(e.getKey()) && mark.equals(e.getValue()));
        } catch (S3Exception missingOrUnreadable) {
            return false;
        }
    }

    private void send() {
        int number = parts.size() + 1;
        if (number > PARTS_MAX) {
            throw new ObjectStoreException(
                    "%s: larger than the maximum of %d parts of %d bytes"
                            .formatted(location, PARTS_MAX, part.length));
        }
        int length = partBytes;
        RequestBody body =
                RequestBody.fromContentProvider(
                        () -> new ByteArrayInputStream(part, 0, length),
                        length,
                        "application/octet-stream");
        Consumer<UploadPartRequest.Builder> upload =
                request ->
                        request.bucket(location.bucket())
                                .key(location.key())
                                .uploadId(id)
                                .partNumber(number)
                                .contentMD5(digest(location, part, length));
        String tag =
                requests.send(location, PERMISSION, () -> client.uploadPart(upload, body).eTag());
        parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        partBytes = 0;
    }

    /** Null for directory buckets, which do not support MD5. */
    static @Nullable String digest(ObjectLocation location, byte[] part, int length) {
        if (location.isInDirectoryBucket()) {
            return null;
        }

        MessageDigest digest = Digests.of("MD5");
        digest.update(part, 0, length);
        return Base64.getEncoder().encodeToString(digest.digest());
    }

    @Override
    public void close() {
        if (completed) {
            return;
        }
        Consumer<AbortMultipartUploadRequest.Builder> abort =
                request -> request.bucket(location.bucket()).key(location.key()).uploadId(id);
        requests.send(
                location, "s3:AbortMultipartUpload", () -> client.abortMultipartUpload(abort));
    }
}
