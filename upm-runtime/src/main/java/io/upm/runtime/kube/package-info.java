/** Kubernetes helpers for reconcilers: server-side apply, status, Events and compact caches. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.kube;
