/** Recovers one table or database from a temporary server into the running source. */
@NullMarked
package io.upm.plugin.mysql.recovery;

import org.jspecify.annotations.NullMarked;
