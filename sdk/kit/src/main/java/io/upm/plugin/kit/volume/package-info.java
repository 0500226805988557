/**
 * Operations on a unit's data volume that are safe against a crash, a cancellation or a full disk.
 */
@NullMarked
package io.upm.plugin.kit.volume;

import org.jspecify.annotations.NullMarked;
