/** Reading and validating a plugin's zip, with its signature and TCK report. */
@NullMarked
package io.upm.host.archive;

import org.jspecify.annotations.NullMarked;
