/** The plugin for PostgreSQL. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql;
