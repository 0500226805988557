/** The Services, EndpointSlices and Pod labels that route clients to the observed roles. */
@NullMarked
package io.upm.runtime.topology.routing;

import org.jspecify.annotations.NullMarked;
