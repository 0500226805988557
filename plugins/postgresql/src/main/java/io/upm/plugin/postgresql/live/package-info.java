/** What changes while the server runs: parameters, passwords, the certificate. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.live;
