/** The commands that change the roles of units. */
@NullMarked
package io.upm.cli.topology;

import org.jspecify.annotations.NullMarked;
