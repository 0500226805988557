/** The Services, EndpointSlices and Pod labels that route clients to the observed roles. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.topology.routing;
