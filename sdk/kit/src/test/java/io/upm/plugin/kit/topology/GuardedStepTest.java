package io.upm.plugin.kit.topology;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.PluginException;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeCall;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.Reading;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GuardedStepTest {
  private static final Duration LIMIT = Duration.ofSeconds(1);
  private static final ServerIdentity<String> ID =
      new ServerIdentity<>("id", state -> state, "%s is another server");

  /** The reachable servers, with their ids. */
  private final Map<String, String> ids = new HashMap<>(Map.of("a", "1", "b", "2", "c", "3"));

  private final List<String> done = new ArrayList<>();
  private Instant now = Instant.EPOCH;
  private int sessions;

  private record Known(ListedServer member, String state)
      implements Respondent<ListedServer, String> {}

  private final Opening act = new Opening();

  @Test
  void aServerThatIsStillTheSameIsChanged() {
    act.alter((session, state) -> done.add(session.name));
    assertThat(done).containsExactly("a");
    assertThat(sessions).isZero();
  }

  @Test
  void anotherServerInItsPlaceIsLeftAlone() {
    ids.put("a", "9");
    assertThatThrownBy(() -> act.alter((session, state) -> done.add(session.name)))
        .hasMessage("open on a was skipped because the state changed: a is another server");
    assertThat(done).isEmpty();
    assertThat(sessions).isZero();
  }

  @Test
  void theClientsOwnWordsAreNotPassedOn() {
    ids.remove("a");
    assertThatThrownBy(() -> act.alter((session, state) -> {}))
        .hasMessage("open on a failed: no answer")
        .hasNoCause();
  }

  @Test
  void whatIsForSeveralFailsWithAnyOfThemAndNoOther() {
    ids.remove("c");
    act.onEach(List.of("b"), LIMIT, session -> done.add(session.name));
    assertThat(done).containsExactly("b");
    assertThatThrownBy(() -> act.onEach(List.of("b", "c"), LIMIT, session -> {}))
        .hasMessageStartingWith("open on c failed");
  }

  @Test
  void aServerIsMadeWritableOnlyRightAfterTheOthersWereChecked() {
    var look =
        act.lookAtOthers(
            LIMIT, Node::name, others -> assertThat(others).containsOnlyKeys("b", "c"));
    assertThat(look.own()).contains("a");
    now = now.plus(GuardedStep.FRESH);
    act.openAfter(look, (session, state) -> done.add("in time"));
    now = now.plusMillis(1);
    assertThatThrownBy(() -> act.openAfter(look, (session, state) -> done.add("late")))
        .hasMessageContaining("is too old");
    assertThat(done).containsExactly("in time");
  }

  private final class Line implements AutoCloseable {
    final String name;

    Line(String name) {
      this.name = name;
      sessions++;
    }

    @Override
    public void close() {
      sessions--;
    }
  }

  private final class Opening extends GuardedStep<Line, String> {
    Opening() {
      super(
          new InTurn(),
          ID.step("open", new Known(new ListedServer("a", "a", 1), "1"), Map.of(), "why not"),
          ID,
          LIMIT);
    }

    @Override
    protected Line connect(Node node) throws IOException {
      if (!ids.containsKey(node.name())) {
        throw new IOException("password=secret");
      }
      return new Line(node.name());
    }

    @Override
    protected String read(Line session) {
      return ids.getOrDefault(session.name, "");
    }

    @Override
    protected Optional<String> explain(Exception failure) {
      return failure instanceof IOException ? Optional.of("no answer") : Optional.empty();
    }
  }

  private final class InTurn implements Nodes {
    @Override
    public List<Node> all() {
      return Stream.of("a", "b", "c")
          .map(name -> new Node(new Endpoint(name, name, 1), false, Optional.empty()))
          .toList();
    }

    @Override
    public Credential credential(String purpose) {
      throw new UnsupportedOperationException();
    }

    @Override
    public <T> Map<String, Reading<T>> readAll(Duration limit, NodeCall<T> call) {
      var readings = new LinkedHashMap<String, Reading<T>>();
      for (Node node : all()) {
        try {
          readings.put(node.name(), Reading.of(call.on(node), now));
        } catch (Exception e) {
          readings.put(node.name(), Reading.unknown(now, "away"));
        }
      }
      return readings;
    }

    @Override
    public <T> T on(String node, Duration limit, NodeCall<T> call) {
      try {
        return call.on(find(node).orElseThrow());
      } catch (PluginException e) {
        throw e;
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public Instant now() {
      return now;
    }
  }
}
