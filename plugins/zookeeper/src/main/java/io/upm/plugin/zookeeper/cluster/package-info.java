/** Manages a ZooKeeper ensemble: bootstrap, and adding, promoting and removing members. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.zookeeper.cluster;
