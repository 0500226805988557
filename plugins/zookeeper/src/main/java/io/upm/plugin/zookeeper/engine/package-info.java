/** Runs a ZooKeeper server under the agent: volume, start, probe, passwords and certificate. */
@NullMarked
package io.upm.plugin.zookeeper.engine;

import org.jspecify.annotations.NullMarked;
