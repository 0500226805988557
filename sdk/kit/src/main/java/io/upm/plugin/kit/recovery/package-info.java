/** The actions behind {@code upm recover}. These types are experimental. */
@NullMarked
package io.upm.plugin.kit.recovery;

import org.jspecify.annotations.NullMarked;
