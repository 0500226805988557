/** An engine that exists nowhere, and objects of it. */
@NullMarked
package io.upm.runtime.testing;

import org.jspecify.annotations.NullMarked;
