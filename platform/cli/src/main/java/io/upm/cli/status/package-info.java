/** The commands that only show databases. */
@NullMarked
package io.upm.cli.status;

import org.jspecify.annotations.NullMarked;
