/** Clusters, projects, roles and plugins, and how requests and changes reach a cluster. */
@NullMarked
package io.upm.hub.fleet;

import org.jspecify.annotations.NullMarked;
