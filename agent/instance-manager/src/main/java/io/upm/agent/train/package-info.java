/** The training run during the image build, which fills the AOT cache with the agent's classes. */
@org.jspecify.annotations.NullMarked
package io.upm.agent.train;
