/** {@code upm hub}: access to the web console. */
@NullMarked
package io.upm.cli.hub;

import org.jspecify.annotations.NullMarked;
