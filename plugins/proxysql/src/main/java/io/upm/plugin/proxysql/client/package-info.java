/** ProxySQL's admin interface, for the agent and the runtime. */
@NullMarked
package io.upm.plugin.proxysql.client;

import org.jspecify.annotations.NullMarked;
