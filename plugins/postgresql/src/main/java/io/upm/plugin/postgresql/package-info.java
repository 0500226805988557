/** The plugin for PostgreSQL. */
@NullMarked
package io.upm.plugin.postgresql;

import org.jspecify.annotations.NullMarked;
