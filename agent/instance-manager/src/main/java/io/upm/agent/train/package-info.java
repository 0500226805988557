/** The training run during the image build, which fills the AOT cache with the agent's classes. */
@NullMarked
package io.upm.agent.train;

import org.jspecify.annotations.NullMarked;
