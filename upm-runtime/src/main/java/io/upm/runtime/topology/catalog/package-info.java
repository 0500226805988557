/** The topology kinds that plugins declare, and their CRDs. */
@NullMarked
package io.upm.runtime.topology.catalog;

import org.jspecify.annotations.NullMarked;
