/** Verification of a plugin's signature and TCK report. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.plugin.trust;
