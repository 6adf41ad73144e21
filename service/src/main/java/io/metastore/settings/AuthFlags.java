package io.metastore.settings;

/** etcd's settings for tokens and passwords. */
public final class AuthFlags {
    static final Section SECTION = new Section(Topic.AUTH);

    public static final Setting<String> AUTH_TOKEN =
            SECTION.text("auth-token")
                    .byDefault("simple")
                    .effective(
                            "Type of authentication token: simple, or jwt with its options, such"
                                    + " as jwt,priv-key=jwt.pem,sign-method=RS256,ttl=5m.");

    public static final Setting<Integer> AUTH_TOKEN_TTL =
            SECTION.count("auth-token-ttl", 0, Integer.MAX_VALUE)
                    .byDefault("300")
                    .effective(
                            "Seconds that a simple token stays valid after its last use; 0 means"
                                    + " the default.");

    public static final Setting<Long> BCRYPT_COST =
            SECTION.whole("bcrypt-cost", 0, Long.MAX_VALUE)
                    .byDefault("10")
                    .effective(
                            "Cost factor for hashing passwords, from 4 to 31. Any other value"
                                    + " means the default.");

    private AuthFlags() {}
}
