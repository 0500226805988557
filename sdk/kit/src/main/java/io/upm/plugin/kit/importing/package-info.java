/** The actions behind {@code upm import}, which are the same for every engine. */
@NullMarked
package io.upm.plugin.kit.importing;

import org.jspecify.annotations.NullMarked;
