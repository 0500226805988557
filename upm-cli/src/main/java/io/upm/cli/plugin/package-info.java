/** The commands that install, upgrade and remove plugins in a cluster. */
@org.jspecify.annotations.NullMarked
package io.upm.cli.plugin;
