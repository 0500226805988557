/** Downloading plugins from files, HTTPS servers and OCI registries, and caching them. */
@NullMarked
package io.upm.runtime.plugin.source;

import org.jspecify.annotations.NullMarked;
