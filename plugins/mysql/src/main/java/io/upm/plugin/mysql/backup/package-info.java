/** Backups to object stores, restores, point-in-time recovery and cloning. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.backup;
