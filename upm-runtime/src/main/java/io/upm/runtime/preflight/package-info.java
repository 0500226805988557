/** Checks whether an installation can be upgraded to this release, before anything changes. */
@NullMarked
package io.upm.runtime.preflight;

import org.jspecify.annotations.NullMarked;
