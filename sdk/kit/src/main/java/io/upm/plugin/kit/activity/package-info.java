/** Building blocks for an engine's activity. */
@NullMarked
package io.upm.plugin.kit.activity;

import org.jspecify.annotations.NullMarked;
