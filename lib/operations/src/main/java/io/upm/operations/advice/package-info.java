/** Finds the problems in a status, and chooses the advice for each. */
@NullMarked
package io.upm.operations.advice;

import org.jspecify.annotations.NullMarked;
