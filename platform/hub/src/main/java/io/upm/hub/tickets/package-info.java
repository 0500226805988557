/** Tickets with their approval rules, decisions and webhooks. */
@NullMarked
package io.upm.hub.tickets;

import org.jspecify.annotations.NullMarked;
