package io.upm.runtime.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.host.plugin.LoadedPlugin;
import io.upm.host.plugin.StuckCallException;
import io.upm.runtime.agent.AgentView;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.engine.ImageOverrides;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.engine.ToyZip;
import io.upm.spi.PluginException;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeCall;
import io.upm.spi.topology.Reading;
import io.upm.spi.topology.TopologyReport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(20)
final class ObservedNodesTest {
  private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");
  private static final Duration LIMIT = Duration.ofMillis(300);

  private final FakeAgents agents = new FakeAgents();
  private PluginDirectory plugins;
  private LoadedPlugin plugin;
  private ObservedNodes nodes;

  @TempDir private Path temporary;

  @BeforeEach
  void load() throws Exception {
    new ToyZip("toy", "1.0.0").write(temporary.resolve("plugins/toy.zip"));
    plugins =
        new PluginDirectory(
            temporary.resolve("plugins"), temporary.resolve("work"), ImageOverrides.NONE);
    plugin = plugins.engines().getFirst().loaded();
    agents.runs(new UnitKey("db", "a"), new AgentView.EngineRun(7, 1000));
    nodes =
        new ObservedNodes(
            List.of(node("a"), node("b"), node("c")),
            purpose -> {
              throw PluginException.user("Secret db/x is missing");
            },
            plugin,
            InstantSource.fixed(NOW),
            new ObservedEngines(agents, "db", List.of(node("a").endpoint(), node("b").endpoint())));
  }

  @AfterEach
  void unload() {
    plugins.close();
  }

  private static Node node(String name) {
    return new Node(new Endpoint(name, "127.0.0.1", 1), false, Optional.empty());
  }

  /** Reads from inside a plugin call, as a plugin does. */
  private <T> Map<String, Reading<T>> read(NodeCall<T> call) {
    return plugin.call("observe", any -> nodes.readAll(LIMIT, call));
  }

  @Test
  void nodeThatWasSilentDoesNotKeepTheOthersWaiting() {
    nodes.withUnresponsive(Set.of("b"), false);
    NodeCall<String> call =
        node -> {
          if (node.name().equals("b")) {
            new CountDownLatch(1).await();
          }
          return node.name();
        };
    // The full timeout is longer than this test may run.
    var readings = plugin.call("observe", any -> nodes.readAll(Duration.ofMinutes(1), call));

    assertThat(Objects.requireNonNull(readings.get("a")).value()).contains("a");
    assertThat(Objects.requireNonNull(readings.get("b")).why())
        .isEqualTo("it has not answered yet");
  }

  @Test
  void silentNodeIsHardlyWaitedForBetweenTwoStepsButIsWithinOne() {
    NodeCall<Boolean> call =
        node -> !node.name().equals("b") || new CountDownLatch(1).await(1, TimeUnit.HOURS);
    nodes.withUnresponsive(Set.of("b"), true);

    var look = plugin.call("observe", any -> nodes.readAll(Duration.ofMinutes(1), call));
    nodes.forStep(() -> {});
    long began = System.nanoTime();
    var step = plugin.call("act", any -> nodes.readAll(Duration.ofMinutes(1), call));
    Duration stepTime = Duration.ofNanos(System.nanoTime() - began);

    assertThat(Objects.requireNonNull(look.get("b")).why()).isEqualTo("it has not answered yet");
    assertThat(Objects.requireNonNull(step.get("b")).why()).isEqualTo("it has not answered yet");
    assertThat(stepTime).isGreaterThanOrEqualTo(Duration.ofMillis(100));
  }

  @Test
  void nodeWithoutAPodIsHardlyWaitedFor() {
    var reached =
        new ObservedNodes(
                List.of(node("a"), node("b").withWithdrawn(true)),
                nodes::credential,
                plugin,
                InstantSource.fixed(NOW),
                nodes.engines())
            .withUnresponsive(Set.of(), false);
    NodeCall<Boolean> call =
        node -> !node.withdrawn() || new CountDownLatch(1).await(1, TimeUnit.HOURS);

    var readings = plugin.call("observe", any -> reached.readAll(Duration.ofMinutes(1), call));

    assertThat(Objects.requireNonNull(readings.get("b")).why()).isEqualTo("its Pod is not running");
    assertThat(reached.unreachable()).containsExactly("b");
    assertThat(reached.hasReachableNodeWithoutPod()).isFalse();
  }

  @Test
  void noSessionIsKeptWithAPodThatIsGone() {
    var shelf = new SessionCache();
    Node gone = node("b").withWithdrawn(true);
    assertThat(nodes.withSessionCache(shelf).keep(node("b"), () -> {})).isTrue();

    var reached =
        new ObservedNodes(
                List.of(gone), nodes::credential, plugin, InstantSource.fixed(NOW), nodes.engines())
            .withSessionCache(shelf);

    assertThat(reached.kept(gone, AutoCloseable.class)).isEmpty();
    assertThat(reached.keep(gone, () -> {})).isFalse();
  }

  @Test
  void aStepGoesNoFurtherOnceItsProcessMustNotAct() {
    var calls = new CountDownLatch(1);
    nodes.forStep(() -> {
      throw new IllegalStateException("leads no more");
    });

    assertThatThrownBy(nodes::now).hasMessage("leads no more");
    assertThatThrownBy(() ->
            nodes.on(
                "a",
                LIMIT,
                node -> {
                  calls.countDown();
                  return true;
                }))
        .hasMessage("leads no more");
    assertThat(calls.getCount()).isOne();
  }

  @Test
  void onlyReportsOfTopologiesThatItFollowsAreRead() {
    var shop = new FollowedTopology("Toy", List.of(), new TopologyReport(List.of(), true, "ok"), 1);
    nodes.withFollowedReports(
        Map.of("shop", Reading.of(shop, NOW)),
        endpoint -> new Node(endpoint, true, Optional.empty()));

    assertThat(nodes.report("shop").value()).contains(shop);
    assertThat(nodes.report("bank").why()).isEqualTo("this topology doesn't follow bank");
  }

  @Test
  void newsEndAReadingThatWaitsForASlowNode() {
    NodeCall<String> call =
        node -> {
          if (node.name().equals("b")) {
            new CountDownLatch(1).await();
          }
          return node.name();
        };
    nodes.abortWhen(() -> true);
    plugin.call("observe", any -> nodes.readAll(Duration.ofMinutes(1), call));
    assertThat(nodes.wasAborted()).isTrue();
  }

  @Test
  void newsDoNotEndAReadingThatWouldEndAnyway() {
    nodes.abortWhen(() -> true);
    var readings = read(Node::name);
    assertThat(readings.values()).allMatch(Reading::known);
    assertThat(nodes.wasAborted()).isFalse();
  }

  @Test
  void killsTheEngineThatWasSeenWhenTheObservationBegan() {
    agents.runs(new UnitKey("db", "a"), new AgentView.EngineRun(8, 2000));

    nodes.killEngine("a", "it came back");

    assertThat(agents.kills()).containsExactly("db/a 7 1000 it came back");
    assertThatThrownBy(() -> nodes.killEngine("b", "it came back"))
        .isInstanceOf(PluginException.class)
        .hasMessage("the agent of b reported no running engine");
    assertThatThrownBy(() -> nodes.killEngine("c", "it came back"))
        .isInstanceOf(PluginException.class)
        .hasMessage("c has no agent that could kill its engine: stop the server yourself");
  }

  @Test
  void readsAllAtTheSameTime() {
    var together = new CountDownLatch(3);
    var readings =
        read(node -> {
          together.countDown();
          together.await();
          return node.name();
        });
    assertThat(readings.get("b")).isEqualTo(Reading.of("b", NOW));
    assertThat(nodes.unreachable()).isEmpty();
  }

  @Test
  void whatFailsOrHangsIsUnknownForAReasonAndInterrupted() throws Exception {
    var interrupted = new CountDownLatch(1);
    var readings =
        read(node -> {
          switch (node.name()) {
            case "a" -> throw new IOException("outer", new IOException("connection refused"));
            case "b" -> {
              try {
                new CountDownLatch(1).await();
              } catch (InterruptedException e) {
                interrupted.countDown();
                throw e;
              }
            }
            default -> {}
          }
          return node.name();
        });
    assertThat(of(readings, "a").why()).isEqualTo("outer (connection refused)");
    assertThat(of(readings, "b").why()).isEqualTo("no answer within 300 ms");
    assertThat(of(readings, "c").known()).isTrue();
    assertThat(nodes.unreachable()).containsExactlyInAnyOrder("a", "b");
    interrupted.await();
    assertThat(plugin.faults()).isZero();
  }

  @Test
  void anErrorMakesTheNodeUnknownToo() {
    var readings =
        read(node -> {
          throw new NoClassDefFoundError("driver");
        });
    assertThat(of(readings, "a").why()).contains("NoClassDefFoundError");
  }

  @Test
  void callsRunWithThePluginsClassLoader() {
    var loaders = read(node -> Thread.currentThread().getContextClassLoader());
    ClassLoader own = plugin.call("loader", any -> any.getClass().getClassLoader());
    assertThat(of(loaders, "a").value()).contains(own);
  }

  @Test
  void doesSomethingOnOneNode() {
    String done = plugin.call("act", any -> nodes.on("b", LIMIT, Node::name));
    assertThat(done).isEqualTo("b");
    assertThatThrownBy(() -> act("b", new IOException("broken pipe")))
        .isInstanceOfSatisfying(
            PluginException.class,
            failure -> assertThat(failure.kind()).isEqualTo(PluginException.Kind.TRANSIENT))
        .hasMessage("b: broken pipe");
    assertThatThrownBy(() -> act("b", PluginException.user("no")))
        .isInstanceOfSatisfying(
            PluginException.class,
            failure -> assertThat(failure.kind()).isEqualTo(PluginException.Kind.USER))
        .hasMessage("no");
    assertThatThrownBy(() -> act("z", new IOException("never")))
        .hasMessageContaining("there is no node \"z\"");
    assertThatThrownBy(() -> nodes.credential("admin")).hasMessage("Secret db/x is missing");
  }

  private void act(String node, Exception failure) {
    plugin.run(
        "act",
        any ->
            nodes.on(
                node,
                LIMIT,
                one -> {
                  throw failure;
                }));
  }

  @Test
  void aCallThatDoesNotEndKeepsItsLane() throws Exception {
    var lane = new ExclusivePluginCalls();
    var end = new CountDownLatch(1);
    assertThatThrownBy(() -> lane.call(plugin, "decide", LIMIT, () -> spinUntil(end)))
        .isInstanceOf(StuckCallException.class)
        .hasMessageContaining("decide");
    assertThatThrownBy(() -> lane.call(plugin, "observe", LIMIT, () -> "never"))
        .isInstanceOf(StuckCallException.class)
        .hasMessageContaining("decide");
    end.countDown();
    org.awaitility.Awaitility.await()
        .ignoreExceptionsInstanceOf(StuckCallException.class)
        .until(() -> lane.call(plugin, "observe", LIMIT, () -> "free").equals("free"));
    assertThatThrownBy(() ->
            lane.call(
                plugin,
                "act",
                LIMIT,
                () -> {
                  throw new IllegalArgumentException("as it is");
                }))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("as it is");
  }

  private static <T> Reading<T> of(Map<String, Reading<T>> readings, String node) {
    return Objects.requireNonNull(readings.get(node));
  }

  /** Spins until the latch opens, and ignores interrupts. */
  private static String spinUntil(CountDownLatch end) {
    while (end.getCount() > 0) {
      Thread.onSpinWait();
    }
    return "ended";
  }
}
