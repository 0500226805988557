package io.upm.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.config.ConfigRenderer;
import io.upm.spi.config.Impact;
import io.upm.spi.config.Parameter;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.LiveParameters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks online changes of parameters and passwords, if the plugin supports them, as far as that is
 * possible without the engine.
 */
public interface LiveContract extends PluginUnderTest {
  /** The time within which a call must give up, including a margin for busy machines. */
  Duration GIVEN_UP = Duration.ofMinutes(1);

  @Test
  default void aChangedParameterIsADifferenceAndNothingElseIs(@TempDir Path root)
      throws IOException {
    try (EngineLifecycle lifecycle = plugin().lifecycle(Samples.agentContext())) {
      Optional<LiveParameters> live = lifecycle.live();
      if (live.isEmpty()) {
        return;
      }
      for (Instance instance : Samples.absentEngines(this, root)) {
        Path applied = renderDefaults(instance, root);
        Path again = renderDefaults(instance, root);
        assertThat(live.get().changes(instance, applied, again))
            .as("changes between equal configurations")
            .isEmpty();

        for (Parameter parameter : plugin().parameters(instance.version()).all()) {
          if (parameter.impact() == Impact.DYNAMIC) {
            assertChangeDetected(parameter, live.get(), instance, root);
          }
        }
      }
    }
  }

  /**
   * Compares the minimum with the maximum value, because one of them may be the engine's default.
   */
  private void assertChangeDetected(
      Parameter parameter, LiveParameters live, Instance instance, Path root) throws IOException {
    var values = List.copyOf(ParameterRules.bounds(parameter));
    if (values.size() < 2) {
      return;
    }
    Optional<Path> one = renderIfValid(instance, Map.of(parameter.name(), values.getFirst()), root);
    Optional<Path> other =
        renderIfValid(instance, Map.of(parameter.name(), values.getLast()), root);
    if (one.isPresent() && other.isPresent()) {
      assertThat(live.changes(instance, one.get(), other.get()))
          .as("changes of %s from %s to %s", parameter.name(), values.getFirst(), values.getLast())
          .isNotEmpty();
    }
  }

  @Test
  default void anEngineThatIsAwayTakesNoPasswordAndHasNoDrift(@TempDir Path root)
      throws IOException {
    Accounts changed = user -> Optional.of(Password.of(Samples.SECRET + "2"));
    Accounts none = user -> Optional.empty();
    try (EngineLifecycle lifecycle = plugin().lifecycle(Samples.agentContext())) {
      for (Instance instance : Samples.absentEngines(this, root)) {
        if (lifecycle.live().isPresent()) {
          LiveParameters live = lifecycle.live().get();
          Path applied = renderDefaults(instance, root);
          assertTransientOrWaiting(() -> Optional.of(live.drift(instance, applied).toString()));
        }
        if (lifecycle.liveAccounts().isPresent()) {
          LiveAccounts live = lifecycle.liveAccounts().get();
          assertTransientOrWaiting(() -> live.change(instance, changed, none));
        }
      }
    }
  }

  /** The call must either fail with a retryable error, or say what it waits for. */
  private static void assertTransientOrWaiting(Supplier<Optional<String>> call) {
    long began = System.nanoTime();
    PluginException failure =
        catchThrowableOfType(
            PluginException.class,
            () ->
                assertThat(call.get())
                    .as("what it waits for")
                    .hasValueSatisfying(message ->
                        assertThat(message).isNotBlank().doesNotContain(Samples.SECRET)));
    if (failure != null) {
      assertThat(failure.kind()).isNotEqualTo(PluginException.Kind.USER);
      assertThat(failure).hasMessageNotContaining(Samples.SECRET);
    }
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(GIVEN_UP);
  }

  private Optional<Path> renderIfValid(Instance instance, Map<String, String> parameters, Path root)
      throws IOException {
    var input = new ConfigInput(instance, parameters);
    return plugin().config().check(input).isEmpty()
        ? Optional.of(render(input, root))
        : Optional.empty();
  }

  /**
   * Skips the plugin's check, because an absent engine has arbitrary ports, and some engines' ports
   * are fixed.
   */
  private Path renderDefaults(Instance instance, Path root) throws IOException {
    return render(new ConfigInput(instance, Map.of()), root);
  }

  private Path render(ConfigInput input, Path root) throws IOException {
    ConfigRenderer renderer = plugin().config();
    Path directory = Files.createTempDirectory(root, "rendered");
    for (ConfigFile file : renderer.render(input)) {
      Path path = directory.resolve(file.path());
      Files.createDirectories(path.getParent());
      Files.writeString(path, file.content());
    }
    return directory;
  }
}
