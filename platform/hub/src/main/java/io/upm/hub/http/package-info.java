/** The HTTP server: routing, limits, security headers, the event stream and the console's files. */
@NullMarked
package io.upm.hub.http;

import org.jspecify.annotations.NullMarked;
