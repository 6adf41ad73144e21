package io.metastore.client.kv;

/**
 * Finds keys by the fields of their values, as {@code metastore find} does. The member uses an
 * index if one fits.
 *
 * @param prefix what the keys begin with; may be empty
 * @param selector conditions on labels, such as {@code app=web}
 * @param where conditions on fields, such as {@code spec.nodeName=n7}
 * @param select the fields to return, such as {@code status.phase}
 * @param revision the revision to search, or 0 for the newest
 */
public record Search(Bytes prefix, String selector, String where, String select, long revision) {

    /** Needs a condition or a field to select. */
    public static Search prefix(String prefix) {
        return new Search(Bytes.of(prefix), "", "", "", 0);
    }

    public Search withLabels(String newSelector) {
        return new Search(prefix, newSelector, where, select, revision);
    }

    /** Adds conditions. All must hold. */
    public Search where(String conditions) {
        String all = where.isBlank() ? conditions : where + "," + conditions;
        return new Search(prefix, selector, all, select, revision);
    }

    /**
     * Adds the condition that a field has a value. It may come from a user, because it is put in
     * quotes. As always, it then matches a text with or without them.
     */
    public Search where(String field, String value) {
        String escaped = value.replace("\\", "\\\\").replace("\"", "\\\"");
        return where(field + "=\"" + escaped + "\"");
    }

    public Search select(String paths) {
        return new Search(prefix, selector, where, paths, revision);
    }

    public Search atRevision(long newRevision) {
        return new Search(prefix, selector, where, select, newRevision);
    }
}
