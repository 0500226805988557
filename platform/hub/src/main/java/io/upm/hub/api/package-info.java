/**
 * What the packages of the hub share: requests, replies, errors, and the caller. It has no HTTP
 * library.
 */
@NullMarked
package io.upm.hub.api;

import org.jspecify.annotations.NullMarked;
