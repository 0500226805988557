/** A small fictional engine for testing the test kit. */
@NullMarked
package io.upm.testkit.paper;

import org.jspecify.annotations.NullMarked;
