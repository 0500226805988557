/**
 * The protocol between a link and the hub. It carries many requests over one WebSocket.
 *
 * <p>The hub sends a challenge, the link answers with a signed hello, and the hub welcomes or
 * refuses it. From then on the hub opens numbered streams, each with one request and its response.
 * A stream ends with its connection and is never resumed, so no request is repeated.
 *
 * <p>Hub and link may differ in version. Both skip frames and fields that they don't know, except
 * in a request: a field there may restrict rights or carry an approval, so the link refuses the
 * request.
 */
@NullMarked
package io.upm.link.protocol;

import org.jspecify.annotations.NullMarked;
