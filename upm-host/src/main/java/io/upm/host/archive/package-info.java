/** Reading and validating a plugin's zip, with its signature and TCK report. */
@org.jspecify.annotations.NullMarked
package io.upm.host.archive;
