package io.metastore.tests.cluster;

import java.util.Locale;

/**
 * The kind of cluster for a scenario.
 *
 * @param inTenant whether its clients get a tenant, beside another one that is busy
 */
public record Setup(Product product, Storage storage, int size, boolean inTenant) {
    public Setup {
        storage = storage.of(size);
    }

    public Setup(Product product, Storage storage, int size) {
        this(product, storage, size, false);
    }

    /** The same cluster, of which the clients get a tenant. */
    public Setup asTenant() {
        return new Setup(product, storage, size, true);
    }

    /** A name for directories, for example {@code metastore-rocksdb-x3}. */
    public String directory() {
        return product.name().toLowerCase(Locale.ROOT)
                + "-"
                + storage
                + "-x"
                + size
                + (inTenant ? "-tenant" : "");
    }

    /** A readable name, for example {@code MetaStore rocksdb x3}. */
    @Override
    public String toString() {
        return product
                + (product == Product.ETCD ? "" : " " + storage)
                + " x"
                + size
                + (inTenant ? " in a tenant" : "");
    }
}
