package io.upm.agent.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.upm.agent.container.Pod;
import io.upm.agent.container.RuntimeCa;
import io.upm.agent.hostile.HostileAttempt.Ending;
import io.upm.agent.protocol.v1.BeginRequest;
import io.upm.agent.protocol.v1.FollowRequest;
import io.upm.agent.protocol.v1.InstanceReport;
import io.upm.agent.protocol.v1.OperationPhase;
import io.upm.agent.protocol.v1.OperationReport;
import io.upm.agent.protocol.v1.PushRequest;
import io.upm.host.document.InstanceDocument;
import java.io.IOException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Fuzzes the agent's services as an attacker with the runtime's certificate or a faulty runtime
 * would. It sends 2,000 messages unless system properties say otherwise, reproducibly for a seed.
 */
class MalformedCallsIT {
  private static final long SEED = Long.getLong("upm.fuzz.seed", 20261122);
  private static final int CALLS = Integer.getInteger("upm.fuzz.calls", 1_900);
  private static final int CONNECTIONS = Integer.getInteger("upm.fuzz.connections", 100);

  /** The warm-up is 1/WARM_UP of the load. It loads all classes before anything is measured. */
  private static final int WARM_UP = 10;

  /** The number of concurrent callers. */
  private static final int CALLERS = Integer.getInteger("upm.fuzz.callers", 8);

  /** The status codes that mean no response or a lost connection. */
  private static final Set<Status.Code> NO_ANSWERS =
      Set.of(Status.Code.DEADLINE_EXCEEDED, Status.Code.UNAVAILABLE, Status.Code.CANCELLED);

  /**
   * Allows for noise from garbage collection and idle threads, but not for a leak of one in fifty.
   */
  private static final int SLACK = 20;

  private static final long HEAP_SLACK = 2 << 20;

  @Test
  void noneOfThemChangesOrHarmsAnything() throws Exception {
    try (var pod = Pod.ready()) {
      InstanceDocument document = pod.container().document(Long.MAX_VALUE, true, Map.of());
      pod.runtime().configure(document);
      say(pod, "before");
      var attempts = new HostileAttempts(SEED, document, pod.plugin("1.0.0").key(), "before");
      RuntimeCa.Pem runtime = pod.ca().forRuntime();
      var calls = new RawCalls(() -> pod.container().channel(runtime));
      var connections = new RawConnections(runtime, pod.container().grpcPort());
      AgentSnapshot before = AgentSnapshot.of(pod);
      make(attempts, calls, CALLS / WARM_UP);
      connect(connections, SEED + 1, CONNECTIONS / WARM_UP);
      Footprint small = Footprint.of(pod.container().agent());

      Map<Status.Code, Integer> answers = make(attempts, calls, CALLS);
      connect(connections, SEED, CONNECTIONS);

      assertThat(answers).as("seed %d: %s", SEED, answers).containsKey(Status.Code.OK);
      Footprint after = Footprint.of(pod.container().agent());
      assertThat(after.threads()).as("threads").isLessThan(small.threads() + SLACK);
      assertThat(after.virtualThreads())
          .as("virtual threads")
          .isLessThan(small.virtualThreads() + SLACK);
      assertThat(after.files()).as("files").isLessThan(small.files() + SLACK);
      assertThat(after.heapBytes()).as("heap").isLessThan(small.heapBytes() + HEAP_SLACK);
      // The cleanup after the last dropped calls may still be running.
      await().untilAsserted(() -> assertThat(AgentSnapshot.of(pod)).isEqualTo(before));

      say(pod, "after");
      pod.runtime().restart(Long.MAX_VALUE);
      InstanceReport again =
          pod.runtime()
              .report(
                  "ready again", report -> Pod.isReady(report) && report.getEngineStarts() == 2);
      assertThat(again.getAgentId()).isEqualTo(before.report().getAgentId());
    }
  }

  @Test
  void aRefusedPushDoesNotBlockOtherCallsOnItsConnection() throws Exception {
    try (var pod = Pod.ready()) {
      ManagedChannel channel = pod.container().channel(pod.ca().forRuntime());
      byte[] chunk =
          PushRequest.newBuilder()
              .setChunk(ByteString.copyFrom(new byte[60 << 10]))
              .build()
              .toByteArray();
      for (int number = 0; number < 5; number++) {
        // The chunks are sent without the plugin reference that must precede them.
        var push =
            new HostileAttempt(
                number,
                "upm.agent.v1.PluginService/Push",
                Collections.nCopies(20, chunk),
                Ending.CLOSED);
        assertThat(RawCalls.make(channel, push).getCode()).isEqualTo(Status.Code.INVALID_ARGUMENT);
      }
    }
  }

  /** Runs a valid operation to completion. */
  private static void say(Pod pod, String id) {
    var order =
        BeginRequest.newBuilder()
            .setOperation(id)
            .setAction("say")
            .setParameters("{\"text\": \"hello\"}")
            .putSecrets("key", ByteString.copyFromUtf8("value"));
    var unused = pod.runtime().actions().begin(order.build());
    Iterator<OperationReport> reports =
        pod.runtime().actions().follow(FollowRequest.newBuilder().setOperation(id).build());
    OperationReport last = reports.next();
    while (reports.hasNext()) {
      last = reports.next();
    }
    assertThat(last.getPhase()).isEqualTo(OperationPhase.OPERATION_SUCCEEDED);
  }

  /** Makes the given number of calls, and counts the responses by status code. */
  private static Map<Status.Code, Integer> make(HostileAttempts attempts, RawCalls calls, int count)
      throws ExecutionException, InterruptedException {
    var answers = new ConcurrentHashMap<Status.Code, Integer>();
    allOf(
        Stream.generate(attempts::next)
            .limit(count)
            .map(attempt ->
                (Callable<Void>)
                    () -> {
                      Status status = calls.make(attempt);
                      if (attempt.ending() == Ending.CLOSED
                          && !attempt.method().endsWith("Watch")) {
                        assertThat(status.getCode())
                            .as("seed %d, %s: %s", SEED, attempt, status)
                            .isNotIn(NO_ANSWERS);
                      }
                      answers.merge(status.getCode(), 1, Integer::sum);
                      return null;
                    })
            .toList());
    return new EnumMap<>(answers);
  }

  private static void connect(RawConnections connections, long seed, int count)
      throws ExecutionException, InterruptedException {
    allOf(
        IntStream.range(0, count)
            .mapToObj(number ->
                (Callable<Void>)
                    () -> {
                      Talk talk = Talk.values()[number % Talk.values().length];
                      talk(connections, talk, seed + number);
                      return null;
                    })
            .toList());
  }

  private static void talk(RawConnections connections, Talk talk, long seed) {
    try {
      String heard = connections.say(talk.bytes(new SplittableRandom(seed)), talk::isAnswered);
      assertThat(talk.isAnswered(heard)).as("%s, seed %d: %s", talk, seed, heard).isTrue();
    } catch (IOException e) {
      throw new AssertionError("%s, seed %d".formatted(talk, seed), e);
    }
  }

  /** Runs all tasks, and stops at the first failure. */
  private static void allOf(List<Callable<Void>> work)
      throws ExecutionException, InterruptedException {
    try (var callers = Executors.newFixedThreadPool(CALLERS)) {
      var ends = new ExecutorCompletionService<Void>(callers);
      work.forEach(ends::submit);
      try {
        for (int left = work.size(); left > 0; left--) {
          ends.take().get();
        }
      } finally {
        callers.shutdownNow();
      }
    }
  }
}
