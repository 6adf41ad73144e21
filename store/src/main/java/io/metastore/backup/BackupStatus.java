package io.metastore.backup;

/**
 * The status of a backup, with the same values as {@code etcdutl snapshot status}.
 *
 * @param hash the CRC32C of all bucket names, keys and values, as an unsigned 32-bit number
 * @param revision the main revision of the newest history row; 0 if there is none
 * @param totalKeys the number of live keys
 * @param totalBytes the size of the database without the digest
 * @param storageVersion the version of the storage schema; empty in files older than etcd 3.6
 */
public record BackupStatus(
        long hash, long revision, long totalKeys, long totalBytes, String storageVersion) {}
