/** The commands that show and operate databases. */
@NullMarked
package io.upm.cli.command;

import org.jspecify.annotations.NullMarked;
