/**
 * What the plugin takes for granted of MySQL, asked of a real server of each series. A test names
 * who relies on it, and where MySQL says so: the manual of 8.4 by chapter, or its source by file.
 */
@NullMarked
package io.upm.plugin.mysql.assumption;

import org.jspecify.annotations.NullMarked;
