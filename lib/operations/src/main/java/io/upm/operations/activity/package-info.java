/** An engine's activity, as the tool and the hub show it. */
@NullMarked
package io.upm.operations.activity;

import org.jspecify.annotations.NullMarked;
