/** What is done beside a server: its place in the cluster, topics and users. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.kafka.action;
