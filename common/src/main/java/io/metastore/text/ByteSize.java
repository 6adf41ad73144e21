package io.metastore.text;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats sizes like etcd's tools: powers of 1000 and two digits. */
public final class ByteSize {
    private static final String[] UNITS = {"B", "kB", "MB", "GB", "TB", "PB", "EB"};
    private static final int STEP = 1000;
    private static final int SMALL = 10;
    private static final Pattern WITH_UNIT =
            Pattern.compile("(\\d{1,15}(?:\\.\\d{1,9})?) ?([kKMGT])(i?)B?");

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

    /** Replaces a size with a unit, such as 8GB or 1.5 GiB, by its bytes. Other texts stay. */
    public static String inBytes(String text) {
        Matcher size = WITH_UNIT.matcher(text);
        if (!size.matches()) {
            return text;
        }
        int power = "KMGT".indexOf(size.group(2).toUpperCase(Locale.ROOT)) + 1;
        BigDecimal unit = BigDecimal.valueOf(size.group(3).isEmpty() ? STEP : 1024).pow(power);
        return new BigDecimal(size.group(1)).multiply(unit).toBigInteger().toString();
    }
}
