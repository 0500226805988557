/** Watches the kinds of optional add-ons: cert-manager and the Prometheus operator. */
@NullMarked
package io.upm.runtime.addon;

import org.jspecify.annotations.NullMarked;
