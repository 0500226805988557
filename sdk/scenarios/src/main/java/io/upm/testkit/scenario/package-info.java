/** The scenarios that every engine must pass in a Kubernetes cluster, and their adapter. */
@NullMarked
package io.upm.testkit.scenario;

import org.jspecify.annotations.NullMarked;
