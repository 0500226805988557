/** The MySQL plugin: its entry point, the engine's description and its file layout. */
@NullMarked
package io.upm.plugin.mysql;

import org.jspecify.annotations.NullMarked;
