package io.metastore.query;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Reads one part of a query: items with commas between them. A backslash takes the meaning from the
 * next character. Used once.
 */
final class QueryParser {
    static final int CHARACTERS_MAX = 4096;
    static final int ITEMS_MAX = 32;
    static final int NAMES_MAX = 32;

    private static final String ENDS_OF_LABELS = ",=!<>~() \t";
    private static final String ENDS_OF_NAMES = ENDS_OF_LABELS + ".[]{}";

    private final String part;
    private final String text;
    private int at;

    QueryParser(String part, String text) {
        this.part = part;
        this.text = text;
        if (text.length() > CHARACTERS_MAX) {
            throw new QueryException(part, "has more than " + CHARACTERS_MAX + " characters");
        }
    }

    List<Condition> labels() {
        return items(() -> condition(true));
    }

    List<Condition> conditions() {
        return items(() -> condition(false));
    }

    List<FieldPath> paths() {
        return items(this::path);
    }

    private <T> List<T> items(Supplier<T> item) {
        List<T> items = new ArrayList<>();
        if (text.isBlank()) {
            return items;
        }
        do {
            if (items.size() == ITEMS_MAX) {
                throw new QueryException(part, "has more than " + ITEMS_MAX + " items");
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

    private Condition condition(boolean label) {
        boolean absent = take("!");
        skipBlanks();
        FieldPath path = label ? label() : path();
        skipBlanks();
        if (absent || at == text.length() || text.charAt(at) == ',') {
            return new Condition(path, absent, null, label);
        }
        boolean negated = take("!=");
        if (!negated && !take("==") && !take("=")) {
            throw expected("=, != or a comma");
        }
        // Whoever writes => or =~ expects an operator, and would find nothing.
        if (at < text.length() && "<>~=".indexOf(text.charAt(at)) >= 0) {
            throw expected("a value, or a backslash if this is part of it,");
        }
        return new Condition(path, negated, word(",").strip(), label);
    }

    private FieldPath label() {
        String name = name(ENDS_OF_LABELS, "the name of a label");
        return new FieldPath(name, List.of("metadata", "labels", name));
    }

    private FieldPath path() {
        int start = at;
        List<String> names = new ArrayList<>();
        // Users of kubectl and jq begin with a dot.
        take(".");
        do {
            names.add(name(ENDS_OF_NAMES, "the name of a field"));
            while (take("[")) {
                element(names);
            }
        } while (take("."));
        if (names.size() > NAMES_MAX) {
            throw new QueryException(part, "has a path of more than " + NAMES_MAX + " names");
        }
        return new FieldPath(text.substring(start, at), List.copyOf(names));
    }

    private void element(List<String> names) {
        if (take("*]") || take("]")) {
            return;
        }
        int start = at;
        String index = word("]");
        if (!FieldPath.isIndex(index) || !take("]")) {
            at = start;
            throw expected("a number or *, and then ],");
        }
        names.add(index);
    }

    private String name(String ends, String meaning) {
        String name = word(ends);
        if (name.isEmpty()) {
            throw expected(meaning);
        }
        return name;
    }

    private String word(String ends) {
        var word = new StringBuilder();
        while (at < text.length() && ends.indexOf(text.charAt(at)) < 0) {
            if (take("\\") && at == text.length()) {
                throw expected("a character after the backslash");
            }
            word.append(text.charAt(at++));
        }
        return word.toString();
    }

    private boolean take(String sign) {
        boolean there = text.startsWith(sign, at);
        at += there ? sign.length() : 0;
        return there;
    }

    private void skipBlanks() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private QueryException expected(String what) {
        String place =
                at == text.length()
                        ? "at the end of \"%s\"".formatted(text)
                        : "at character %d, before \"%s\"".formatted(at + 1, text.substring(at));
        return new QueryException(part, "needs " + what + " " + place);
    }
}
