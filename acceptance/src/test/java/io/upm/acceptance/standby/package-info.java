/**
 * A seeded simulation of the standby protocol, with the kit's agents and the runtime's decisions.
 */
@NullMarked
package io.upm.acceptance.standby;

import org.jspecify.annotations.NullMarked;
