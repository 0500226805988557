/** Tracks the passwords of the engine's accounts, and rotates them when the Secret changes. */
@NullMarked
package io.upm.agent.account;

import org.jspecify.annotations.NullMarked;
