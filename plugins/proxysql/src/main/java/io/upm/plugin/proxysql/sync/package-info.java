/**
 * The ProxysqlSync resource. UPM owns the rows whose comment begins with upm, and of those only the
 * columns that it sets.
 */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.proxysql.sync;
