/**
 * Reads and writes objects in S3 and compatible stores. Uploads consist of parts, and objects
 * appear only when they are complete. Downloads use ranges, so a broken connection costs only one
 * of them. The package knows nothing about the content of objects. Only the tools use it; the
 * server never loads these classes.
 */
@NullMarked
package io.metastore.s3;

import org.jspecify.annotations.NullMarked;
