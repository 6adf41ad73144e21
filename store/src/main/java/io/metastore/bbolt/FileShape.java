package io.metastore.bbolt;

/**
 * The content of the meta pages that depends on the rows.
 *
 * @param root the page of the root bucket
 * @param pages the number of pages
 */
record FileShape(long root, long pages) {}
