package io.upm.runtime.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.upm.api.GrpcCall;
import io.upm.api.GrpcCallStatus;
import io.upm.api.Names;
import io.upm.api.TestManifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CallQueueTest {
  private final Calls calls = new Calls();
  private final List<GrpcCall> putOff = new ArrayList<>();
  private final CallQueue queue = new CallQueue(calls, putOff::contains);

  @Test
  void hasACallWaitForAnOlderOneOfItsUnit() {
    GrpcCall first = call("first", "db-0", 1);
    GrpcCall second = call("second", "db-0", 2);
    GrpcCall other = call("other", "db-1", 3);

    assertThat(queue.blockingCall(first)).isEmpty();
    assertThat(queue.blockingCall(second)).contains(first);
    assertThat(queue.blockingCall(other)).isEmpty();
  }

  @Test
  void seesACallThatIsBeingUpdated() {
    GrpcCall first = call("first", "db-0", 1);
    GrpcCall second = call("second", "db-0", 2);
    calls.updated = Optional.of(first);

    assertThat(queue.of(CallQueue.unitOf(first))).containsExactly(second);
    assertThat(queue.blockingCall(second)).contains(first);
  }

  @Test
  void onlyATopologysCallsPassOneThatCannotBegin() {
    GrpcCall first = call("first", "db-0", 1);
    GrpcCall second = call("second", "db-0", 2);
    GrpcCall place = ofTopology(call("place", "db-0", 3));
    GrpcCall later = ofTopology(call("later", "db-0", 4));
    assertThat(queue.blockingCall(place)).as("it can begin").contains(first);

    putOff.add(first);

    assertThat(queue.blockingCall(place)).isEmpty();
    assertThat(queue.blockingCall(later)).contains(place);
    assertThat(queue.blockingCall(second)).contains(first);
  }

  @Test
  void aCallThatWasPassedWaitsForTheOneThatRuns() {
    GrpcCall first = call("first", "db-0", 1);
    GrpcCall place = ofTopology(call("place", "db-0", 2));
    place.setStatus(
        TestManifests.SERIALIZATION.unmarshal("{\"phase\": \"Running\"}", GrpcCallStatus.class));

    assertThat(queue.blockingCall(first)).contains(place);
  }

  @Test
  void aBackupThatWaitsForCurrentDataDoesNotHoldUpTheRepair() {
    GrpcCall backup = call("backup", "db-0", 1);
    backup.getMetadata().setAnnotations(Map.of(Names.ANNOTATION_CURRENT_DATA, "true"));
    GrpcCall rebuild = call("rebuild", "db-0", 2);
    assertThat(queue.blockingCall(rebuild)).contains(backup);

    putOff.add(backup);

    assertThat(queue.blockingCall(rebuild)).isEmpty();
  }

  private static GrpcCall ofTopology(GrpcCall call) {
    call.getMetadata().setLabels(Map.of(Names.LABEL_TOPOLOGY_KIND, "AcmeCluster"));
    return call;
  }

  private GrpcCall call(String name, String unit, int second) {
    GrpcCall call =
        TestManifests.SERIALIZATION.unmarshal(
            "{\"spec\": {\"type\": \"acme\", \"action\": \"inspect\", \"targetUnit\": \"%s\"}}"
                .formatted(unit),
            GrpcCall.class);
    call.setMetadata(
        new ObjectMetaBuilder()
            .withName(name)
            .withNamespace("demo")
            .withCreationTimestamp("2026-11-21T12:00:0%dZ".formatted(second))
            .build());
    calls.all.add(call);
    return call;
  }

  /** A cache whose index misses the call that is being updated. */
  private static final class Calls implements IndexerResourceCache<GrpcCall> {
    private final List<GrpcCall> all = new ArrayList<>();
    private Function<GrpcCall, List<String>> index = call -> List.of();
    private Optional<GrpcCall> updated = Optional.empty();

    @Override
    public List<GrpcCall> byIndex(String name, String key) {
      return all.stream()
          .filter(call -> index.apply(call).contains(key))
          .filter(call -> !updated.equals(Optional.of(call)))
          .toList();
    }

    @Override
    public void addIndexers(Map<String, Function<GrpcCall, List<String>>> indexers) {
      index = indexers.values().iterator().next();
    }

    @Override
    public Stream<GrpcCall> list(Predicate<GrpcCall> predicate) {
      return all.stream().filter(predicate);
    }

    @Override
    public Stream<GrpcCall> list(String namespace, Predicate<GrpcCall> predicate) {
      return all.stream().filter(predicate);
    }

    @Override
    public Optional<GrpcCall> get(ResourceID id) {
      return Optional.empty();
    }

    @Override
    public Stream<ResourceID> keys() {
      return Stream.empty();
    }
  }
}
