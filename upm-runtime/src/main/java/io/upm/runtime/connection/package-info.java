/**
 * What clients need to connect: generated passwords, server certificates and connection Secrets.
 */
@NullMarked
package io.upm.runtime.connection;

import org.jspecify.annotations.NullMarked;
