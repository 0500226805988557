/** {@code upm selftest}, which runs the tool's other commands against temporary databases. */
@NullMarked
package io.upm.cli.selftest;

import org.jspecify.annotations.NullMarked;
