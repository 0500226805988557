/**
 * Reconciles UnitSets: their Units, Services and topology object.
 *
 * <pre>observe (I/O) → decide (pure) → act (I/O, idempotent) → report (pure)</pre>
 */
@NullMarked
package io.upm.runtime.unitset;

import org.jspecify.annotations.NullMarked;
