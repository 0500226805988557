/** Runs ProxySQL in a unit's Pod. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.proxysql.engine;
