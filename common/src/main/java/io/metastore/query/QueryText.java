package io.metastore.query;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** One part of a query, and a place in it. A part has items with commas between them. Used once. */
final class QueryText {
    static final int CHARACTERS_MAX = 4096;
    static final int ITEMS_MAX = 32;
    static final String BLANKS = " \t\r\n";

    private final String part;
    private final String text;
    private int at;

    QueryText(String part, String text) {
        this.part = part;
        this.text = text;
        if (text.length() > CHARACTERS_MAX) {
            throw wrong("has more than " + CHARACTERS_MAX + " characters");
        }
    }

    /** Reads the whole text. */
    <T> List<T> items(Supplier<T> item) {
        List<T> items = new ArrayList<>();
        skipBlanks();
        if (at == text.length()) {
            return items;
        }
        do {
            if (items.size() == ITEMS_MAX) {
                throw wrong("has more than " + ITEMS_MAX + " items");
            }
            skipBlanks();
            items.add(item.get());
            skipBlanks();
        } while (take(","));
        if (at < text.length()) {
            throw expected("a comma");
        }
        return items;
    }

    int place() {
        return at;
    }

    /** What has been read from a place on, as it is written. */
    String since(int place) {
        return text.substring(place, at);
    }

    boolean isBefore(String characters) {
        return at < text.length() && characters.indexOf(text.charAt(at)) >= 0;
    }

    boolean isAtEndOfItem() {
        return at == text.length() || isBefore(",");
    }

    /** Reads up to one of the ends. A backslash takes the meaning from the next character. */
    String word(String ends) {
        var word = new StringBuilder();
        while (at < text.length() && !isBefore(ends)) {
            if (take("\\") && at == text.length()) {
                throw expected("a character after the backslash");
            }
            word.append(text.charAt(at++));
        }
        return word.toString();
    }

    boolean take(String sign) {
        boolean there = text.startsWith(sign, at);
        at += there ? sign.length() : 0;
        return there;
    }

    void skipBlanks() {
        while (isBefore(BLANKS)) {
            at++;
        }
    }

    QueryException expected(String what) {
        return expected(what, at);
    }

    QueryException expected(String what, int place) {
        String where =
                place == text.length()
                        ? "at the end of \"%s\"".formatted(text)
                        : "at character %d, before \"%s\""
                                .formatted(place + 1, text.substring(place));
        return wrong("needs " + what + " " + where);
    }

    QueryException wrong(String reason) {
        return new QueryException(part, reason);
    }
}
