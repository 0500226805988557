/**
 * The contracts of the capabilities, which run on a real server. A plugin's test extends {@link
 * io.upm.testkit.capability.CapabilityContracts}. These types are experimental.
 */
@NullMarked
package io.upm.testkit.capability;

import org.jspecify.annotations.NullMarked;
