/** A small ZooKeeper client. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.zookeeper.client;
