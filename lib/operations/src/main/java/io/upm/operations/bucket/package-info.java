/** Reads the backups in a bucket, and chooses the one to restore. */
@NullMarked
package io.upm.operations.bucket;

import org.jspecify.annotations.NullMarked;
