package io.metastore.text;

import java.util.Locale;

/** Formats sizes like etcd's tools: powers of 1000 and two digits. */
public final class ByteSize {
    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};
    private static final int STEP = 1000;
    private static final int SMALL = 10;

    private ByteSize() {}

    public static String text(long bytes) {
        if (bytes < SMALL) {
            return bytes + " B";
        }
        int unit = 0;
        double size = bytes;
        // Sizes that would be rounded to 1000 use the next unit.
        while (size >= STEP - 0.5 && unit < UNITS.length - 1) {
            size /= STEP;
            unit++;
        }
        String form = size < SMALL && unit > 0 ? "%.1f %s" : "%.0f %s";
        return String.format(Locale.ROOT, form, size, UNITS[unit]);
    }
}
