/** The check before an upgrade of UPM. */
@NullMarked
package io.upm.cli.preflight;

import org.jspecify.annotations.NullMarked;
