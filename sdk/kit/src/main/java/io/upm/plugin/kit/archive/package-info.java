/** Archives an engine's logs continuously, for point-in-time recovery. */
@NullMarked
package io.upm.plugin.kit.archive;

import org.jspecify.annotations.NullMarked;
