/** What the topology managers of all proxies share. */
@NullMarked
package io.upm.plugin.kit.proxy;

import org.jspecify.annotations.NullMarked;
