/** Accounts, groups, sessions, API tokens, and the ways to sign in. */
@NullMarked
package io.upm.hub.identity;

import org.jspecify.annotations.NullMarked;
