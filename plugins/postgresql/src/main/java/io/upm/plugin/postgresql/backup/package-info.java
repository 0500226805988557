/** Base backups and dumps, and their restores. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.postgresql.backup;
