/** {@code upm cluster}: connects Kubernetes clusters to a hub. */
@NullMarked
package io.upm.cli.cluster;

import org.jspecify.annotations.NullMarked;
