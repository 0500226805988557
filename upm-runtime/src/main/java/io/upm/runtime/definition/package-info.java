/** Compatibility checks for CRDs: finds what a new version no longer accepts. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.definition;
