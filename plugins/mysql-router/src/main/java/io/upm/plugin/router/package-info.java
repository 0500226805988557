/** MySQL Router for UPM: fixed routes to the Services that follow a topology's roles. */
@NullMarked
package io.upm.plugin.router;

import org.jspecify.annotations.NullMarked;
