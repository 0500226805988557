/** Collects metrics from ZooKeeper servers. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.zookeeper.metric;
