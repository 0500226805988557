package io.upm.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.activity.EngineActivity;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Instance;
import io.upm.spi.metric.MetricSample;
import io.upm.testkit.engine.EngineBox;
import io.upm.testkit.engine.LocalImages;
import io.upm.testkit.engine.TestUnit;
import io.upm.testkit.engine.UnitPlan;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/**
 * Tests a plugin against one unit of its real engine. The TCK sees only an engine that is down, so
 * it misses a probe that can't read the engine's reply.
 *
 * <p>The engine runs in an {@link EngineBox} of the image in the system property {@code
 * upm.engine.image}. Without that property, the test is skipped.
 */
public abstract class RunningEngineContract {
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);

  private final PluginUnderTest subject;

  /**
   * @param subject usually the project's TCK class
   */
  protected RunningEngineContract(PluginUnderTest subject) {
    this.subject = subject;
  }

  /** Override this for your own checks. It is called after the first start, and after a restart. */
  protected void checkRunningEngine(EngineBox box, Instance instance) {}

  @Test
  protected final void startsAnswersStopsAndStartsAgain() throws IOException, InterruptedException {
    String image = LocalImages.configured();
    UnitPlan plan =
        UnitPlan.of(subject.plugin().descriptor(), image, subject.versions().getFirst())
            .withSettings(subject.settings());
    try (var unit = new TestUnit(subject.plugin(), plan)) {
      for (int run = 0; run < 2; run++) {
        unit.start();
        checkReports(unit.lifecycle(), unit.instance());
        checkRunningEngine(unit.box(), unit.instance());
        unit.stop();
        assertThat(unit.probe().ready()).as("a stopped engine is ready").isFalse();
        assertThat(unit.isInitialized()).as("the volume is initialized").isTrue();
      }
    }
    System.out.println("The plugin works with its running engine in " + image + ".");
  }

  private static void checkReports(EngineLifecycle lifecycle, Instance instance) {
    lifecycle
        .metrics()
        .ifPresent(metrics ->
            assertThat(metrics.collect(instance, CALL_TIMEOUT))
                .as("metrics")
                .isNotEmpty()
                .extracting(MetricSample::family)
                .isSubsetOf(metrics.families()));
    lifecycle
        .activity()
        .ifPresent(
            activity -> activity.tables(instance, EngineActivity.Literals.HIDDEN, CALL_TIMEOUT));
    lifecycle
        .live()
        .ifPresent(live ->
            assertThat(live.drift(instance, instance.layout().config()))
                .as("settings that differ from the rendered files")
                .isEmpty());
  }
}
