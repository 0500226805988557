/** The commands that create, change and delete a UnitSet, and that run its actions. */
@NullMarked
package io.upm.cli.change;

import org.jspecify.annotations.NullMarked;
