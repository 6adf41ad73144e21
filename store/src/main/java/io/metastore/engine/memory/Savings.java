package io.metastore.engine.memory;

import com.google.common.primitives.Ints;

/**
 * What deltas save in one state. Immutable, once its epoch has ended.
 *
 * @param tenants the part of each tenant. A tree, so that a commit does not copy them all
 */
record Savings(long bytes, TreeNode tenants) {
    long ofTenant(int number) {
        return tenants.stored(Ints.toByteArray(number)) instanceof Long saved ? saved : 0;
    }

    Savings plus(int tenant, long moreBytes, long epoch) {
        long sum = ofTenant(tenant) + moreBytes;
        var editor = new TreeEditor(tenants, epoch);
        if (sum == 0) {
            editor.remove(Ints.toByteArray(tenant));
        } else {
            editor.put(Ints.toByteArray(tenant), sum);
        }
        return new Savings(bytes + moreBytes, editor.root());
    }
}
