/**
 * All settings as typed constants, and their values. To add a setting, define its constant in the
 * class of its topic, such as {@link OwnFlags}, and pass that to {@link SettingValues#get} where it
 * is used. Flags, variables, configuration file, help, manual and reload follow from the constant.
 */
@NullMarked
package io.metastore.settings;

import org.jspecify.annotations.NullMarked;
