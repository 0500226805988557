/** Completes command lines for bash, zsh and kubectl. */
@NullMarked
package io.upm.cli.completion;

import org.jspecify.annotations.NullMarked;
