/** {@code upm import}, which drives the import actions of an engine's plugin. */
@NullMarked
package io.upm.cli.importing;

import org.jspecify.annotations.NullMarked;
