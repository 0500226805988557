/** Reconciles Recoveries, which bring one table or database back into a running set. */
@NullMarked
package io.upm.runtime.recovery;

import org.jspecify.annotations.NullMarked;
