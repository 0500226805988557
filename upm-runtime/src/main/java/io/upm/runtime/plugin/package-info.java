/**
 * Reconciles Plugin objects: downloads a build, verifies its digest and signature, and activates
 * it.
 */
@NullMarked
package io.upm.runtime.plugin;

import org.jspecify.annotations.NullMarked;
