/**
 * Checks the plugin's assumptions about MySQL on a real server of each release series. Each test
 * names the class that relies on the assumption, and a reference: a section of the 8.4 manual, or a
 * file of MySQL's source code.
 */
@NullMarked
package io.upm.plugin.mysql.assumption;

import org.jspecify.annotations.NullMarked;
