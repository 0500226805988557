/** Workflows, and the runs that carry them out. */
@NullMarked
package io.upm.hub.workflows;

import org.jspecify.annotations.NullMarked;
