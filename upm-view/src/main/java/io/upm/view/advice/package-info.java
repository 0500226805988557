/** Finds the problems in a status, and chooses the advice for each. */
@org.jspecify.annotations.NullMarked
package io.upm.view.advice;
