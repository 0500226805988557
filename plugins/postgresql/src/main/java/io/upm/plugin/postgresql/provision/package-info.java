/** Declared databases and users. */
@NullMarked
package io.upm.plugin.postgresql.provision;

import org.jspecify.annotations.NullMarked;
