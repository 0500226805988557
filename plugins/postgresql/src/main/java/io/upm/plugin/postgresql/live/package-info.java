/** Changes to a running server: parameters, passwords and the certificate. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.live;
