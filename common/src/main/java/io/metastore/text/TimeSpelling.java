package io.metastore.text;

import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Rewrites times as people type them, and as {@code date} prints them, in the few forms that {@link
 * Times} reads.
 */
final class TimeSpelling {
    private static final String MONTH =
            "(JAN|FEB|MAR|APR|MAY|JUN|JUL|AUG|SEP|OCT|NOV|DEC)(?:UARY|RUARY|CH|IL|E|Y|UST|TEMBER|OBER|EMBER)?";
    private static final String MONTHS = "JANFEBMARAPRMAYJUNJULAUGSEPOCTNOVDEC";
    private static final Pattern DAY_FIRST =
            Pattern.compile("^(\\d\\d?) " + MONTH + " (\\d{4})(.*)");
    private static final Pattern MONTH_FIRST =
            Pattern.compile("^" + MONTH + " (\\d\\d?)(| .*) (\\d{4})(| .*)$");
    private static final Pattern HALF_DAY =
            Pattern.compile("(?<![\\d:])(1[0-2]|0?[1-9])((?::\\d\\d){0,2}) ?([AP])M\\b");

    private TimeSpelling() {}

    /** As a date, a time of day and a zone. What it does not know stays. */
    static String ofClock(String given, Clock clock) {
        LocalDate today = LocalDate.now(clock);
        String text =
                given.toUpperCase(Locale.ROOT)
                        .replaceAll("[\\h\\v]+|,\\h+", " ")
                        .strip()
                        .replaceFirst(
                                "^(MON|TUES?|WED(NES)?|THU(RS)?|FRI|SAT(UR)?|SUN)(DAY)? (?=[A-Z]{3}|\\d\\d? [A-Z]{3})",
                                "")
                        .replaceFirst("^YESTERDAY(?= )", today.minusDays(1).toString())
                        .replaceFirst("^TODAY(?= )", today.toString())
                        .replace(" AT ", " ");
        Function<MatchResult, String> dayFirst =
                date -> date(date.group(3), date.group(2), date.group(1)) + "$4";
        text = DAY_FIRST.matcher(text).replaceFirst(dayFirst);
        Function<MatchResult, String> monthFirst =
                date -> date(date.group(4), date.group(1), date.group(2)) + "$3$5";
        text = MONTH_FIRST.matcher(text).replaceFirst(monthFirst);
        text = HALF_DAY.matcher(text).replaceFirst(TimeSpelling::fullDay);
        return withOffset(
                text.replaceFirst("^(\\d{4}-\\d\\d-\\d\\d)$", "$1 00:00"), clock.getZone());
    }

    private static String date(String year, String month, String day) {
        int number = MONTHS.indexOf(month) / 3 + 1;
        return String.format(Locale.ROOT, "%s-%02d-%02d", year, number, Integer.parseInt(day));
    }

    private static String fullDay(MatchResult time) {
        int hour = Integer.parseInt(time.group(1)) % 12 + (time.group(3).equals("P") ? 12 : 0);
        return hour + (time.group(2).isEmpty() ? ":00" : time.group(2));
    }

    /** Abbreviations are ambiguous, so only those of the local zone count. */
    private static String withOffset(String given, ZoneId local) {
        String text =
                given.replaceFirst(" (?:GMT|UTC)([+-]\\d\\d(?::?\\d\\d)?)$", " $1")
                        .replaceFirst(" (?:GMT|UTC)([+-])(\\d)$", " $10$2")
                        .replaceFirst(" GMT$", " UTC");
        if (!text.matches(".* [A-Z]{3,5}") || text.endsWith(" UTC")) {
            return text;
        }
        TimeZone zone = TimeZone.getTimeZone(local);
        for (boolean summer : new boolean[] {false, true}) {
            String shortName = zone.getDisplayName(summer, TimeZone.SHORT, Locale.US);
            String name = " " + shortName.toUpperCase(Locale.ROOT);
            if (text.endsWith(name)) {
                int millis = zone.getRawOffset() + (summer ? zone.getDSTSavings() : 0);
                return text.replace(name, " " + ZoneOffset.ofTotalSeconds(millis / 1000));
            }
        }
        return text;
    }

    /** As a duration in Go's notation, which may begin with days. */
    static String ofDuration(String given) {
        return given.strip()
                .replaceFirst("(?i)^now$", "0s")
                .replaceFirst("(?i)\\h*\\(?ago\\)?$", "")
                .replaceFirst("(?i)^an? ", "1 ")
                .replaceFirst("^-(?=\\d)", "")
                .replaceAll("(?i)(?<=\\d)\\h*sec(ond)?s?\\b", "s")
                .replaceAll("(?i)(?<=\\d)\\h*min(ute)?s?\\b", "m")
                .replaceAll("(?i)(?<=\\d)\\h*(hour|hr)s?\\b", "h")
                .replaceAll("(?i)(?<=\\d)\\h*days?\\b", "d")
                .replaceAll("(?<=\\d)\\h+(?=[dhms]\\b)|(?<=[dhms])\\h+(?=\\d)", "");
    }
}
