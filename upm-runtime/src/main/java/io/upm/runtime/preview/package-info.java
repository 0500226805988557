/** Serves the plan of a change over HTTPS, for clients that run no plugin code. */
@NullMarked
package io.upm.runtime.preview;

import org.jspecify.annotations.NullMarked;
