/** Tells apart the databases that have had one name. */
@NullMarked
package io.upm.view.identity;

import org.jspecify.annotations.NullMarked;
