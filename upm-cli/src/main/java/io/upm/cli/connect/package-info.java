/** {@code upm connect}: a shell in the database's Pod, its URI, or a local port. */
@NullMarked
package io.upm.cli.connect;

import org.jspecify.annotations.NullMarked;
