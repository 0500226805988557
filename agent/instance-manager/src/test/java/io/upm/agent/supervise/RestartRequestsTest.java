package io.upm.agent.supervise;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RestartRequestsTest {
  /** The steps that lead to an engine start without further input. */
  private static final EnumSet<EngineStep> ON_THE_WAY =
      EnumSet.of(
          EngineStep.PAUSE,
          EngineStep.CONFIGURE,
          EngineStep.INITIALIZE,
          EngineStep.START,
          EngineStep.STOP,
          EngineStep.AWAIT_STOP,
          EngineStep.KILL);

  @ParameterizedTest
  @EnumSource(EngineStep.class)
  void nobodyWaitsForARestartThatDoesNotCome(EngineStep next) {
    var restarts = new RestartRequests();
    var asked = new CompletableFuture<@Nullable Void>();
    restarts.add(asked);

    restarts.failIfUnreachable(next, "there is no plugin");

    assertThat(asked.isCompletedExceptionally()).isEqualTo(!ON_THE_WAY.contains(next));
  }
}
