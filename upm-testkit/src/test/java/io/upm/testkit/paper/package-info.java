/** A small engine that exists on paper, to try the test kit on. */
@NullMarked
package io.upm.testkit.paper;

import org.jspecify.annotations.NullMarked;
