/** The commands that install, upgrade and remove plugins in a cluster. */
@NullMarked
package io.upm.cli.plugin;

import org.jspecify.annotations.NullMarked;
