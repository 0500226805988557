/** The commands that run a process in the database's Pod, such as {@code upm connect}. */
@NullMarked
package io.upm.cli.connect;

import org.jspecify.annotations.NullMarked;
