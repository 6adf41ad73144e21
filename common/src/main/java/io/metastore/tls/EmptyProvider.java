package io.metastore.tls;

import java.security.Provider;
import java.security.Security;

/**
 * Takes the name of Bouncy Castle's provider. Netty creates that provider for the first connection
 * with TLS and uses nothing of it, which takes half a second of each command. It does without if
 * there is already one of this name.
 */
public final class EmptyProvider extends Provider {
    private static final long serialVersionUID = 1;

    private EmptyProvider() {
        super("BC", "0", "no algorithms");
    }

    /** Has no effect if there is a provider of this name. */
    public static void install() {
        Security.addProvider(new EmptyProvider());
    }
}
