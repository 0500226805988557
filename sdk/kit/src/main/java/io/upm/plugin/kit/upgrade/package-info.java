/** What the engines' checks of an upgrade have in common. */
@NullMarked
package io.upm.plugin.kit.upgrade;

import org.jspecify.annotations.NullMarked;
