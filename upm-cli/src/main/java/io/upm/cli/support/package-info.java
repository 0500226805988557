/** What all commands share: exit codes, the cluster connection and the options for waiting. */
@org.jspecify.annotations.NullMarked
package io.upm.cli.support;
