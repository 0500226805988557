/**
 * The instance document, in which the runtime describes the desired state of an instance to its
 * agent.
 */
@NullMarked
package io.upm.host.document;

import org.jspecify.annotations.NullMarked;
