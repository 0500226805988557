/** Creates the AOT cache with which the tool starts quickly. */
@NullMarked
package io.upm.cli.train;

import org.jspecify.annotations.NullMarked;
