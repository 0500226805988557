/** Stores plugins on the data volume and holds the active one. */
@NullMarked
package io.upm.agent.plugin;

import org.jspecify.annotations.NullMarked;
