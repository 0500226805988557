/** Generates the CRDs of the topologies that plugins declare. */
@NullMarked
package io.upm.testkit.crd;

import org.jspecify.annotations.NullMarked;
