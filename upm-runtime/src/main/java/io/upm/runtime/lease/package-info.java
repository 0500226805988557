/** Which runtime leads, and for how long it may act. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.lease;
