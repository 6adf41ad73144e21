/**
 * The table of all settings, and their values by name. To add a setting, write its row in {@code
 * ServingRows} or {@code StartingRows}, and read it by its name where it is used. Flags, variables,
 * configuration file, help, manual and reload follow from the row.
 */
@NullMarked
package io.metastore.settings;

import org.jspecify.annotations.NullMarked;
