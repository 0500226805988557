/** Receives and stores the instance document. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.document;
