/**
 * The instance manager (agent), which runs in a database's Pod and keeps the engine in the state
 * that the instance document describes.
 */
@NullMarked
package io.upm.agent;

import org.jspecify.annotations.NullMarked;
