/** Collects metrics from ZooKeeper servers. */
@NullMarked
package io.upm.plugin.zookeeper.metric;

import org.jspecify.annotations.NullMarked;
