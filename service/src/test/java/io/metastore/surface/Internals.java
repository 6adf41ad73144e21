package io.metastore.surface;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Arrays;

/** Reaches the private tables of a program, because a released one cannot be given accessors. */
final class Internals {
    private final Class<?> type;

    private Internals(Class<?> type) {
        this.type = type;
    }

    /** The class of that name below {@code io.metastore}. */
    static Internals of(String name) {
        try {
            return new Internals(Class.forName("io.metastore." + name));
        } catch (ClassNotFoundException e) {
            throw moved(name, e);
        }
    }

    Object constant(String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field.get(null);
        } catch (ReflectiveOperationException e) {
            throw moved(type.getName() + "." + name, e);
        }
    }

    /** Calls the only constructor. */
    Object create(Object... arguments) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructors()[0];
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (ReflectiveOperationException e) {
            throw moved(type.getName(), e);
        }
    }

    Object callStatic(String name, Object... arguments) {
        // A static method ignores its receiver.
        return call(type, name, arguments);
    }

    Object call(Object receiver, String name, Object... arguments) {
        try {
            Method method =
                    Arrays.stream(type.getDeclaredMethods())
                            .filter(found -> found.getName().equals(name))
                            .filter(found -> found.getParameterCount() == arguments.length)
                            .findFirst()
                            .orElseThrow(NoSuchMethodException::new);
            method.setAccessible(true);
            return method.invoke(receiver, arguments);
        } catch (ReflectiveOperationException e) {
            throw moved(type.getName() + "." + name, e);
        }
    }

    private static IllegalStateException moved(String name, Exception cause) {
        return new IllegalStateException(
                "cannot use " + name + "; if it has moved, adapt the caller in this package",
                cause);
    }
}
