/** The engines that plugins provide, as the rest of the runtime sees them. */
@NullMarked
package io.upm.runtime.engine;

import org.jspecify.annotations.NullMarked;
