package io.metastore.undo.plan;

import io.metastore.undo.store.Difference;

/** How many keys get an earlier value, and how many are deleted because they had none. */
public record RestoreCount(long restored, long deleted) {
    public static final RestoreCount NONE = new RestoreCount(0, 0);

    RestoreCount plus(Difference difference) {
        return difference.before().isPresent()
                ? new RestoreCount(restored + 1, deleted)
                : new RestoreCount(restored, deleted + 1);
    }

    public String question() {
        if (deleted == 0) {
            return "Restore %s?".formatted(keys(restored));
        }
        return restored == 0
                ? "Delete %s?".formatted(keys(deleted))
                : "Restore %s and delete %s?".formatted(keys(restored), keys(deleted));
    }

    public String summary(boolean dryRun) {
        String verb = dryRun ? " would be " : " ";
        String restoration = keys(restored) + verb + "restored";
        String deletion = keys(deleted) + verb + "deleted";
        if (deleted == 0) {
            return restoration;
        }
        return restored == 0 ? deletion : restoration + ", " + deletion;
    }

    public static String keys(long count) {
        return count + (count == 1 ? " key" : " keys");
    }
}
