/** Keeps two sets from using one backup folder, with or without a standby. */
@NullMarked
package io.upm.plugin.kit.ownership;

import org.jspecify.annotations.NullMarked;
