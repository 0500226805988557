/**
 * Reconciles Units: their instance document, agent certificate, PVCs and Pod.
 *
 * <pre>observe (I/O) → decide (pure) → act (I/O, idempotent) → report (pure)</pre>
 */
@NullMarked
package io.upm.runtime.unit;

import org.jspecify.annotations.NullMarked;
