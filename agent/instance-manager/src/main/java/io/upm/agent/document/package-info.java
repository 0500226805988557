/** Receives and stores the instance document. */
@NullMarked
package io.upm.agent.document;

import org.jspecify.annotations.NullMarked;
