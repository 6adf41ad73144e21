/** This build with released programs, and with the data that they have stored. */
@NullMarked
package io.metastore.tests.releases;

import org.jspecify.annotations.NullMarked;
