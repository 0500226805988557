/** The plugin for ZooKeeper. */
@NullMarked
package io.upm.plugin.zookeeper;

import org.jspecify.annotations.NullMarked;
