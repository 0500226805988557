/**
 * The admission webhook, which applies the reconcilers' validation rules before an object is
 * stored.
 */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.admission;
