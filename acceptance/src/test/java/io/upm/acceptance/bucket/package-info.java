/** Tests that plugins, the agent and the tools agree on what is in a bucket. */
@NullMarked
package io.upm.acceptance.bucket;

import org.jspecify.annotations.NullMarked;
