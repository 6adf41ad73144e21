package io.metastore.simulation.jvm;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rewrites classes as they are loaded. */
public final class Agent implements ClassFileTransformer {
    private final CallRewriter calls = new CallRewriter();

    private Agent() {}

    /**
     * @param without the name of a {@link Workaround} to take out; null or empty for none
     */
    public static void premain(@Nullable String without, Instrumentation instrumentation)
            throws ClassNotFoundException, UnmodifiableClassException {
        Workaround.takeOut(without);
        List<Class<?>> jdk = new ArrayList<>();
        for (String name : JdkRewriter.CLASSES) {
            jdk.addAll(List.of(Class.forName(name).getNestMembers()));
        }
        instrumentation.addTransformer(new Agent(), true);
        instrumentation.retransformClasses(jdk.toArray(Class<?>[]::new));
    }

    @Override
    public byte @Nullable [] transform(
            ClassLoader loader,
            String name,
            Class<?> loaded,
            ProtectionDomain domain,
            byte[] bytes) {
        try {
            if (loaded != null) {
                return JdkRewriter.rewrite(bytes);
            }
            return loader != null && isSimulated(name, domain) ? calls.rewrite(bytes) : null;
        } catch (RuntimeException | LinkageError e) {
            // The JVM would load the class as it is, and say nothing.
            System.err.println("cannot rewrite " + name + ": " + e);
            Runtime.getRuntime().halt(1);
            throw e;
        }
    }

    private static boolean isSimulated(String name, ProtectionDomain domain) {
        if (name.startsWith("io/metastore/")) {
            return !name.startsWith("io/metastore/api/")
                    && !domain.getCodeSource().getLocation().getPath().endsWith("/test-classes/");
        }
        return name.startsWith("com/alipay/sofa/jraft/")
                || name.startsWith("com/lmax/disruptor/")
                || name.startsWith("io/netty/");
    }
}
