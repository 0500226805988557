/** Watches the kinds of optional add-ons: cert-manager and the Prometheus operator. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.addon;
