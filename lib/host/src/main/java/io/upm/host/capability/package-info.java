/** Offers a plugin's capabilities as actions, and lists them. */
@NullMarked
package io.upm.host.capability;

import org.jspecify.annotations.NullMarked;
