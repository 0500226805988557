/** Publishes what the loaded plugins declare, for clients that run no plugin code. */
@NullMarked
package io.upm.runtime.publish;

import org.jspecify.annotations.NullMarked;
