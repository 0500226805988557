/** Chooses what a restore starts from, and builds its manifest. */
@NullMarked
package io.upm.operations.backup;

import org.jspecify.annotations.NullMarked;
