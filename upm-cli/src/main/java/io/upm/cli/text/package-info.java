/** Formats results as text for a terminal. */
@org.jspecify.annotations.NullMarked
package io.upm.cli.text;
