/** Parses, checks and stores workflow files. */
@NullMarked
package io.upm.hub.workflows.definition;

import org.jspecify.annotations.NullMarked;
