/** Backups and restores, which are snapshots in S3 repositories. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.elasticsearch.backup;
