/** The predicted effects of a change, as clients show them. */
@NullMarked
package io.upm.operations.plan;

import org.jspecify.annotations.NullMarked;
