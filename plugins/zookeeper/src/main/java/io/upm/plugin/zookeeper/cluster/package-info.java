/** Manages a ZooKeeper ensemble: bootstrap, and adding, promoting and removing members. */
@NullMarked
package io.upm.plugin.zookeeper.cluster;

import org.jspecify.annotations.NullMarked;
