/** Actions that the agent runs on its ZooKeeper server, other than backups. */
@NullMarked
package io.upm.plugin.zookeeper.action;

import org.jspecify.annotations.NullMarked;
