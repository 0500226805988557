/** Actions that the agent runs in the database's Pod. */
@org.jspecify.annotations.NullMarked
package io.upm.spi.action;
