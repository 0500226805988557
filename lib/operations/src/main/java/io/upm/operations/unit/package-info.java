/** What an engine has reported, as a Unit's status keeps it. */
@NullMarked
package io.upm.operations.unit;

import org.jspecify.annotations.NullMarked;
