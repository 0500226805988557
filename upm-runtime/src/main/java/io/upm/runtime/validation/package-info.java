/**
 * The validation rules for a UnitSet. They do no I/O, so admission and the reconciler use the same
 * rules. Each problem names the field, the value and what is allowed.
 */
@NullMarked
package io.upm.runtime.validation;

import org.jspecify.annotations.NullMarked;
