/** The command that collects a support bundle. */
@NullMarked
package io.upm.cli.report;

import org.jspecify.annotations.NullMarked;
