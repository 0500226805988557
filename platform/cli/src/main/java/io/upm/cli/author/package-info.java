/** The commands that create, build, test, sign and publish plugins. */
@NullMarked
package io.upm.cli.author;

import org.jspecify.annotations.NullMarked;
