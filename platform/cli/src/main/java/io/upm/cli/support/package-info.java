/** What all commands share: exit codes, the cluster connection and the options for waiting. */
@NullMarked
package io.upm.cli.support;

import org.jspecify.annotations.NullMarked;
