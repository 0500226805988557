/** Collects metrics on demand. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.scrape;
