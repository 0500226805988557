/** Changes to a running server: parameters, passwords and the certificate. */
@NullMarked
package io.upm.plugin.postgresql.live;

import org.jspecify.annotations.NullMarked;
