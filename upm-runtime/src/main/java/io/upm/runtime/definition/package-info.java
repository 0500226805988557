/** Compatibility checks for CRDs: finds what a new version no longer accepts. */
@NullMarked
package io.upm.runtime.definition;

import org.jspecify.annotations.NullMarked;
