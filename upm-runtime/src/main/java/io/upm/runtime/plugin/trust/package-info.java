/** Verification of a plugin's signature and TCK report. */
@NullMarked
package io.upm.runtime.plugin.trust;

import org.jspecify.annotations.NullMarked;
