/**
 * Lists what users' scripts and programs rely on, and compares it with the list of the last
 * release. Apart from the tests, these classes must also compile with the program of that release.
 */
@NullMarked
package io.metastore.surface;

import org.jspecify.annotations.NullMarked;
