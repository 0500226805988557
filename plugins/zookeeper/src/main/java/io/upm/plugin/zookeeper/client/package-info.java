/** A small ZooKeeper client. */
@NullMarked
package io.upm.plugin.zookeeper.client;

import org.jspecify.annotations.NullMarked;
