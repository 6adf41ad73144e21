package io.metastore.cli.etcdctl.kv;

import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.Compare.CompareResult;
import io.metastore.api.etcdserverpb.Compare.CompareTarget;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Numbers;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A comparison of a transaction, such as {@code mod("key") > "0"}. */
final class CompareLine {
    private static final String QUOTED = "(" + QuotedWords.DOUBLE_QUOTED + "|`[^`]*+`)";
    private static final Pattern TERM =
            Pattern.compile(
                    "(?:\\s*" + QUOTED + "(?:\\)\\s*(\\S+)(?:\\s+" + QUOTED + ")?)?)?.*",
                    Pattern.DOTALL);

    private CompareLine() {}

    static Compare parse(String line) {
        int parenthesis = line.indexOf('(');
        if (parenthesis < 0) {
            throw invalid("malformed comparison: " + line);
        }
        String target = line.substring(0, parenthesis);
        Matcher term = TERM.matcher(line.substring(parenthesis + 1));
        boolean complete = term.matches() && term.group(3) != null;
        if (!complete) {
            throw invalid(
                    "malformed comparison: %s; got %s(%s) %s %s"
                            .formatted(
                                    line,
                                    target,
                                    part(term, 1, "\"\""),
                                    part(term, 2, ""),
                                    "\"\""));
        }
        QuotedWords.checkEnd(line, parenthesis + 1 + term.end(3));
        Compare.Builder compare =
                Compare.newBuilder()
                        .setKey(Numbers.bytes(QuotedWords.unquoted(term.group(1))))
                        .setResult(result(line, term.group(2)));
        String value = QuotedWords.unquoted(term.group(3));
        try {
            setTarget(compare, target, value, line);
        } catch (IllegalArgumentException noNumber) {
            throw invalid("invalid txn compare request: " + line);
        }
        return compare.build();
    }

    private static String part(Matcher term, int group, String missing) {
        String found = term.group(group);
        return found == null ? missing : found;
    }

    private static CompareResult result(String line, String operator) {
        return switch (operator) {
            case "=" -> CompareResult.EQUAL;
            case "!=" -> CompareResult.NOT_EQUAL;
            case ">" -> CompareResult.GREATER;
            case "<" -> CompareResult.LESS;
            default ->
                    throw invalid(
                            "malformed comparison: %s (unknown operator %s; use =, !=, > or <)"
                                    .formatted(line, operator));
        };
    }

    private static void setTarget(
            Compare.Builder compare, String target, String value, String line) {
        switch (target) {
            case "ver", "version" ->
                    compare.setTarget(CompareTarget.VERSION).setVersion(Numbers.decimal(value));
            case "c", "create" ->
                    compare.setTarget(CompareTarget.CREATE)
                            .setCreateRevision(Numbers.decimal(value));
            case "m", "mod" ->
                    compare.setTarget(CompareTarget.MOD).setModRevision(Numbers.decimal(value));
            case "val", "value" ->
                    compare.setTarget(CompareTarget.VALUE).setValue(Numbers.bytes(value));
            case "lease" ->
                    compare.setTarget(CompareTarget.LEASE)
                            .setLease(Numbers.hexadecimal(value, "ParseInt"));
            default ->
                    throw invalid(
                            "malformed comparison: %s (unknown target %s)".formatted(line, target));
        }
    }

    private static CommandFailure invalid(String message) {
        return new CommandFailure(ExitCode.INVALID_INPUT, message);
    }
}
