/** The command that collects a support bundle. */
@org.jspecify.annotations.NullMarked
package io.upm.cli.report;
