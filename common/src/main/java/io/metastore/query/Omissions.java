package io.metastore.query;

import io.metastore.query.Query.Gap;
import io.metastore.query.Query.Verdict;

/**
 * Counts the values that a query could not read, or not completely.
 *
 * @param encrypted skipped, because Kubernetes has encrypted them
 * @param unreadable skipped for another reason
 * @param tooLarge those of the unreadable ones that exceed a limit
 * @param unknownFields searched, but they have unknown fields where the query looks
 */
public record Omissions(long encrypted, long unreadable, long tooLarge, long unknownFields) {
    public static final Omissions NONE = new Omissions(0, 0, 0, 0);

    public Omissions plus(Query.Result result) {
        return plus(
                new Omissions(
                        result.verdict() == Verdict.ENCRYPTED ? 1 : 0,
                        result.verdict() == Verdict.UNREADABLE ? 1 : 0,
                        result.gap() == Gap.TOO_LARGE ? 1 : 0,
                        result.gap() == Gap.UNKNOWN_FIELDS ? 1 : 0));
    }

    public Omissions plus(Omissions more) {
        return new Omissions(
                encrypted + more.encrypted,
                unreadable + more.unreadable,
                tooLarge + more.tooLarge,
                unknownFields + more.unknownFields);
    }
}
