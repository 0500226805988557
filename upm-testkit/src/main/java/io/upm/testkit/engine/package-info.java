/**
 * Support for a plugin's integration tests: real engines in containers, and stand-ins for the agent
 * and the runtime. Needs {@code org.testcontainers:testcontainers} on the test class path.
 */
@org.jspecify.annotations.NullMarked
package io.upm.testkit.engine;
