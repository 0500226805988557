/** Backups of an engine that can save all its data as one file. */
@NullMarked
package io.upm.plugin.kit.snapshot;

import org.jspecify.annotations.NullMarked;
