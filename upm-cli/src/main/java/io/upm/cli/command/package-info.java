/** The commands that show and operate databases. */
@org.jspecify.annotations.NullMarked
package io.upm.cli.command;
