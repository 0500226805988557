/** Tracks the passwords of the engine's accounts, and rotates them when the Secret changes. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.account;
