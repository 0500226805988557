/** Building a Unit's Pod. */
@NullMarked
package io.upm.runtime.unit.pod;

import org.jspecify.annotations.NullMarked;
