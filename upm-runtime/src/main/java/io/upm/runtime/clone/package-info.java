/** Creates, refreshes and expires Clones. */
@NullMarked
package io.upm.runtime.clone;

import org.jspecify.annotations.NullMarked;
