/** Actions that the agent runs in the database's Pod. */
@NullMarked
package io.upm.spi.action;

import org.jspecify.annotations.NullMarked;
