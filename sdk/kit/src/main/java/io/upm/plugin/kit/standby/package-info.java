/** The agent's side of a standby in another cluster. */
@NullMarked
package io.upm.plugin.kit.standby;

import org.jspecify.annotations.NullMarked;
