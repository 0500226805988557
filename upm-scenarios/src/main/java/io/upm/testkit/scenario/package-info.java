/** The scenarios that every engine must pass in a Kubernetes cluster, and their adapter. */
@org.jspecify.annotations.NullMarked
package io.upm.testkit.scenario;
