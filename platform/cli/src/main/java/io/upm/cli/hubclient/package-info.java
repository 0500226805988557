/** The client of the hub's REST API: its address, the stored logins, and requests. */
@NullMarked
package io.upm.cli.hubclient;

import org.jspecify.annotations.NullMarked;
