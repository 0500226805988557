/** The link: it joins a hub, and stays connected to each of the hub's replicas. */
@NullMarked
package io.upm.link.client;

import org.jspecify.annotations.NullMarked;
