/**
 * The instance document, in which the runtime describes the desired state of an instance to its
 * agent.
 */
@org.jspecify.annotations.NullMarked
package io.upm.host.document;
