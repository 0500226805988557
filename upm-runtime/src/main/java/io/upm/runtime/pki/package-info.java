/** The CAs for agents and for cluster groups. */
@NullMarked
package io.upm.runtime.pki;

import org.jspecify.annotations.NullMarked;
