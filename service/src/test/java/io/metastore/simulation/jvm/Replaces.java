package io.metastore.simulation.jvm;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Rewritten classes call this static method instead of another one with the same parameters. The
 * receiver, if there is one, is the first parameter.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@interface Replaces {
    /** The class and the name, such as {@code java/lang/Thread.<init>}. */
    String value();
}
