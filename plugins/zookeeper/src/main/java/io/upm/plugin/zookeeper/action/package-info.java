/** Actions that the agent runs on its ZooKeeper server, other than backups. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.zookeeper.action;
