/** Takes VolumeSnapshots, and reads their state. */
@NullMarked
package io.upm.runtime.snapshot;

import org.jspecify.annotations.NullMarked;
