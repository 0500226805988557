/** Runs ProxySQL in a unit's Pod. */
@NullMarked
package io.upm.plugin.proxysql.engine;

import org.jspecify.annotations.NullMarked;
