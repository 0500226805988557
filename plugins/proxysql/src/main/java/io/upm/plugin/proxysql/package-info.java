/** ProxySQL in front of replicated MySQL. */
@NullMarked
package io.upm.plugin.proxysql;

import org.jspecify.annotations.NullMarked;
