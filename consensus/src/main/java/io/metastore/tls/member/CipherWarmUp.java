package io.metastore.tls.member;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Gets Java's AES-GCM compiled before requests need it (ADR 0085).
 *
 * <p>Only the optimizing compiler uses the processor's instructions for it; until then it is fifty
 * times slower. That compiler takes first what is called most often, and a record of TLS is one
 * long call. So under load the cipher would wait behind thousands of cheap methods. Many short
 * calls bring it to the front.
 */
public final class CipherWarmUp {
    /** Together, their parts pass the compiler's thresholds several times. */
    private static final int RECORDS = 60;

    private static final int PARTS = 1000;

    /** The cipher has other code for whole blocks and for a rest. */
    private static final int[] PART_BYTES = {16, 32, 7, 25};

    private static final int TAG_BITS = 128;

    private CipherWarmUp() {}

    /** Encrypts zeros for a fraction of a second. Nothing uses the results. */
    public static void run() {
        var key = new SecretKeySpec(new byte[32], "AES");
        var nonce = ByteBuffer.allocate(12);
        var plain = new byte[1024];
        var encrypted = new byte[2 * plain.length];
        try {
            Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
            for (int number = 0; number < RECORDS; number++) {
                var parameters = new GCMParameterSpec(TAG_BITS, nonce.putInt(0, number).array());
                cipher.init(Cipher.ENCRYPT_MODE, key, parameters);
                for (int part = 0; part < PARTS; part++) {
                    cipher.update(plain, 0, PART_BYTES[part % PART_BYTES.length], encrypted);
                }
                cipher.doFinal(plain, 0, plain.length - number, encrypted);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java platform has AES-GCM", e);
        }
    }
}
