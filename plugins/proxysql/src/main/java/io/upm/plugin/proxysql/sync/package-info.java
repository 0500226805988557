/**
 * The ProxysqlSync resource. UPM owns the rows whose comment begins with upm, and of those only the
 * columns that it sets.
 */
@NullMarked
package io.upm.plugin.proxysql.sync;

import org.jspecify.annotations.NullMarked;
