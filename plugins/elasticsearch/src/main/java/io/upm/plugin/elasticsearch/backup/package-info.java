/** Backups and restores, which are snapshots in S3 repositories. */
@NullMarked
package io.upm.plugin.elasticsearch.backup;

import org.jspecify.annotations.NullMarked;
