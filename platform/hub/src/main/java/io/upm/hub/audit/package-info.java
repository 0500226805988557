/** The audit log, which is an append-only hash chain. */
@NullMarked
package io.upm.hub.audit;

import org.jspecify.annotations.NullMarked;
