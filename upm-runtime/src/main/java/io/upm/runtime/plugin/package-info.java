/**
 * Reconciles Plugin objects: downloads a build, verifies its digest and signature, and activates
 * it.
 */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.plugin;
