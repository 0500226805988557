/** What the topology managers of all proxies share. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kit.proxy;
