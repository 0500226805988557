/**
 * Proxies and CA bundles for the HTTP clients of the runtime, the hub, the link and the command
 * line tool. It needs only the JDK.
 */
@NullMarked
package io.upm.api.http;

import org.jspecify.annotations.NullMarked;
