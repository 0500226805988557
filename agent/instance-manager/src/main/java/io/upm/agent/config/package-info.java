/** Renders configuration files, validates them with the engine, and activates them. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.config;
