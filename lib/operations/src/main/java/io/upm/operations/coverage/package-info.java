/** Summarizes a set's backups, and decides whether they protect it. */
@NullMarked
package io.upm.operations.coverage;

import org.jspecify.annotations.NullMarked;
