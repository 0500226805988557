/** Loads a dump's schema and rows without running their owners' code as the superuser. */
@NullMarked
package io.upm.plugin.postgresql.load;

import org.jspecify.annotations.NullMarked;
