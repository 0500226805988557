/**
 * Support for a plugin's integration tests: real engines in containers, and stand-ins for the agent
 * and the runtime. Needs {@code org.testcontainers:testcontainers} on the test class path.
 */
@NullMarked
package io.upm.testkit.engine;

import org.jspecify.annotations.NullMarked;
