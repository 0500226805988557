/** The backup catalog, and what can be restored from it. */
@NullMarked
package io.upm.operations.catalog;

import org.jspecify.annotations.NullMarked;
