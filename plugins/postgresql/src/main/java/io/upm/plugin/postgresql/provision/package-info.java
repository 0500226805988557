/** Declared databases and users. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.provision;
