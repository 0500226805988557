/** Renders configuration files, validates them with the engine, and activates them. */
@NullMarked
package io.upm.agent.config;

import org.jspecify.annotations.NullMarked;
