/** What the runtime and the agents of a source and its standbys exchange. */
@NullMarked
package io.upm.records.standby;

import org.jspecify.annotations.NullMarked;
