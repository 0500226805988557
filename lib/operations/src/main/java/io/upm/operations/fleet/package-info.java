/** Decides how one change reaches many UnitSets: which sets, in which waves, and when to halt. */
@NullMarked
package io.upm.operations.fleet;

import org.jspecify.annotations.NullMarked;
