/** The agent's side of one instance: initializing, starting, stopping and probing it. */
@org.jspecify.annotations.NullMarked
package io.upm.plugin.mysql.engine;
