/** Stores plugins on the data volume and holds the active one. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.plugin;
