/** Dumps that preserve every value, for backups and imports. */
@NullMarked
package io.upm.plugin.mysql.dump;

import org.jspecify.annotations.NullMarked;
