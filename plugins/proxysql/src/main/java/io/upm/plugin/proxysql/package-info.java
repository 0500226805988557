/** ProxySQL in front of replicated MySQL. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.proxysql;
