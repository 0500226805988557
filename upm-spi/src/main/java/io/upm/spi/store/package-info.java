/** Object stores for backups. */
@NullMarked
package io.upm.spi.store;

import org.jspecify.annotations.NullMarked;
