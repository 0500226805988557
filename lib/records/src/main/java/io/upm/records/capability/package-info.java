/** How capabilities appear as actions and their results. */
@NullMarked
package io.upm.records.capability;

import org.jspecify.annotations.NullMarked;
