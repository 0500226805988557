/** The MySQL plugin: its entry point, the engine's description and its file layout. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql;
