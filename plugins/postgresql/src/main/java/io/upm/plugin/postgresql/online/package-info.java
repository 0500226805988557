/** Major upgrades with logical replication between the old and the new version. */
@NullMarked
package io.upm.plugin.postgresql.online;

import org.jspecify.annotations.NullMarked;
