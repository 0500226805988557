/** Seeding a server from a donor with MySQL's clone plugin. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.clone;
