/** The commands that create, build, test, sign and publish plugins. */
@org.jspecify.annotations.NullMarked
package io.upm.cli.author;
