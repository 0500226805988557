/** Finds the problems in a status, and chooses the advice for each. */
@NullMarked
package io.upm.view.advice;

import org.jspecify.annotations.NullMarked;
