/** The state of installed plugins, as clients show it. */
@NullMarked
package io.upm.operations.plugin;

import org.jspecify.annotations.NullMarked;
