/** What a running engine is doing, for the console and {@code upm top}. */
@NullMarked
package io.upm.spi.activity;

import org.jspecify.annotations.NullMarked;
