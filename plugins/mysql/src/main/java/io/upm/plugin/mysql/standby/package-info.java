/** A standby of a set in another cluster. */
@NullMarked
package io.upm.plugin.mysql.standby;

import org.jspecify.annotations.NullMarked;
