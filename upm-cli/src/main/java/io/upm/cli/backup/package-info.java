/** Reads the backups in a bucket, and chooses the one to restore. */
@NullMarked
package io.upm.cli.backup;

import org.jspecify.annotations.NullMarked;
