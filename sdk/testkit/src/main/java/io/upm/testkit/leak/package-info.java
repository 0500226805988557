/** What keeps an unloaded plugin in memory, found in a dump of the heap. */
@NullMarked
package io.upm.testkit.leak;

import org.jspecify.annotations.NullMarked;
