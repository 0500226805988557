/** Seeded fuzzing of parsers. These types are experimental. */
@NullMarked
package io.upm.testkit.fuzz;

import org.jspecify.annotations.NullMarked;
