/** Test fixtures: a fictional engine and its objects. */
@NullMarked
package io.upm.runtime.testing;

import org.jspecify.annotations.NullMarked;
