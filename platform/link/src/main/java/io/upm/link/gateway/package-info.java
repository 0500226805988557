/**
 * The gateway inside a cluster: it impersonates users, allows only a list of paths, and keeps the
 * watches.
 */
@NullMarked
package io.upm.link.gateway;

import org.jspecify.annotations.NullMarked;
