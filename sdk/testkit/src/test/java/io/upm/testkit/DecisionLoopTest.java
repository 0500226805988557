package io.upm.testkit;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.PluginException;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.SetView;
import io.upm.spi.topology.Step;
import io.upm.testkit.engine.DecisionLoop;
import io.upm.testkit.engine.LiveNodes;
import io.upm.testkit.paper.PairSpec;
import io.upm.testkit.paper.PaperPair;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DecisionLoopTest {
  private final Map<String, Integer> pages = new ConcurrentHashMap<>(Map.of("a", 3, "b", 0));
  private int jams;

  private final DecisionLoop<PairSpec> loop =
      new DecisionLoop<>(new Copier(), set("a", "b")) {
        @Override
        protected Nodes nodes(List<Endpoint> endpoints) {
          return LiveNodes.well(endpoints, Map.of(), node -> {});
        }
      };

  @Test
  void repeatsAStepThatFailedUntilAllIsAsDesired() {
    jams = 1;
    loop.settle();
    assertThat(loop.journal()).containsExactly("copy b", "failed: paper jam", "copy b");
    assertThat(loop.report("b").role()).isEqualTo("Copy");
  }

  @Test
  void aSingleTurnDoesNotHideAFailure() {
    jams = 1;
    assertThatThrownBy(loop::turn).hasMessage("paper jam");
  }

  @Test
  void followsItsUnitSet() {
    pages.put("c", 1);
    loop.follow(set("a", "b", "c"));
    loop.settle();
    assertThat(pages).containsEntry("c", 3);
  }

  @Test
  void reportsWhatWasAwaitedWhenTheTimeIsOver() {
    pages.remove("a");
    assertThat(loop.settleWaiting("can be read").unblock()).isEqualTo("bring it back");
    assertThatThrownBy(() -> loop.until(Duration.ZERO, Decision.Nothing.class::isInstance))
        .isInstanceOf(AssertionError.class)
        .message()
        .containsOnlyOnce("wait: the original can be read");
  }

  private static SetView set(String... names) {
    List<Endpoint> units = Stream.of(names).map(name -> new Endpoint(name, name, 1)).toList();
    return new SetView("book", "pair", units, "secret", Map.of(), "ClusterIP");
  }

  private final class Copier extends PaperPair {
    @Override
    public Pages observe(PairSpec spec, Nodes nodes) {
      return new Pages(
          nodes.readAll(Duration.ofMinutes(1), node -> requireNonNull(pages.get(node.name()))),
          nodes.now());
    }

    @Override
    public void act(Step step, PairSpec spec, Nodes nodes) {
      if (jams-- > 0) {
        throw PluginException.user("paper jam");
      }
      pages.put(step.node(), requireNonNull(pages.get("a")));
    }
  }
}
