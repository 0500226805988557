/** Downloading plugins from files, HTTPS servers and OCI registries, and caching them. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.plugin.source;
