/** {@code upm ticket}: requests and approves changes, and manages what governs them. */
@NullMarked
package io.upm.cli.ticket;

import org.jspecify.annotations.NullMarked;
