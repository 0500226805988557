/** Applies the option file to a running server, and detects drift from it. */
@NullMarked
package io.upm.plugin.mysql.live;

import org.jspecify.annotations.NullMarked;
