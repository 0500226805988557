/**
 * The admission webhook, which applies the reconcilers' validation rules before an object is
 * stored.
 */
@NullMarked
package io.upm.runtime.admission;

import org.jspecify.annotations.NullMarked;
