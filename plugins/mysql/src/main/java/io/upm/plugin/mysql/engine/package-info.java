/** The agent's side of one instance: initializing, starting, stopping and probing it. */
@NullMarked
package io.upm.plugin.mysql.engine;

import org.jspecify.annotations.NullMarked;
