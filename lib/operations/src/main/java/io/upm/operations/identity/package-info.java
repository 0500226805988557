/** Tells apart the databases that have had one name. */
@NullMarked
package io.upm.operations.identity;

import org.jspecify.annotations.NullMarked;
