/** Parameters and checks that the actions of most engines share. */
@NullMarked
package io.upm.plugin.kit.action;

import org.jspecify.annotations.NullMarked;
