/** Runs a ZooKeeper server under the agent: volume, start, probe, passwords and certificate. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.zookeeper.engine;
