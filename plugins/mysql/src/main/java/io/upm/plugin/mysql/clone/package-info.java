/** Seeding a server from a donor with MySQL's clone plugin. */
@NullMarked
package io.upm.plugin.mysql.clone;

import org.jspecify.annotations.NullMarked;
