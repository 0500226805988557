/** The CAs for agents and for cluster groups. */
@org.jspecify.annotations.NullMarked
package io.upm.runtime.pki;
