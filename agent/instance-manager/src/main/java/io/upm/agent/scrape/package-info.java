/** Collects metrics on demand. */
@NullMarked
package io.upm.agent.scrape;

import org.jspecify.annotations.NullMarked;
