/** The backup catalog, and what can be restored from it. */
@NullMarked
package io.upm.view.catalog;

import org.jspecify.annotations.NullMarked;
