/** Major upgrades, and changes of the image's collation libraries. */
@NullMarked
package io.upm.plugin.postgresql.upgrade;

import org.jspecify.annotations.NullMarked;
