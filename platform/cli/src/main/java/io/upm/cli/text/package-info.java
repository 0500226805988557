/** Formats results as text for a terminal. */
@NullMarked
package io.upm.cli.text;

import org.jspecify.annotations.NullMarked;
