/** Kubernetes helpers for reconcilers: server-side apply, status, Events and compact caches. */
@NullMarked
package io.upm.runtime.kube;

import org.jspecify.annotations.NullMarked;
