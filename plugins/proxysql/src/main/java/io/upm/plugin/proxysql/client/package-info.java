/** ProxySQL's admin interface, for the agent and the runtime. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.proxysql.client;
