package io.upm.runtime.agent;

import io.grpc.Channel;
import io.grpc.StatusException;
import io.upm.agent.protocol.v1.ControlMessage;
import io.upm.agent.protocol.v1.InstanceServiceGrpc;
import io.upm.agent.protocol.v1.ProbeStoreRequest;
import io.upm.agent.protocol.v1.StoreServiceGrpc;
import io.upm.runtime.lease.LeaderTerm;
import io.upm.runtime.pki.CertificateAuthority;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects to agents over gRPC with mutual TLS. Thread-safe. */
public final class GrpcAgents implements Agents {
  private static final Logger LOG = LoggerFactory.getLogger(GrpcAgents.class);

  private final AgentChannels channels;
  private final PluginPushLimiter pushLimiter = new PluginPushLimiter();
  private final HeartbeatMonitor heartbeats;
  private final InstantSource clock;
  private final AgentLink.Timing timing;
  private final Map<UnitKey, AgentLink> links = new ConcurrentHashMap<>();
  private final List<Consumer<UnitKey>> listeners = new CopyOnWriteArrayList<>();

  /** Agents are called only while this process is the leader. */
  public GrpcAgents(CertificateAuthority authority, InstantSource clock, LeaderTerm term) {
    this(
        new AgentChannels(authority, clock, AgentChannels.PORT, term::awaitActive),
        clock,
        AgentLink.Timing.DEFAULT);
  }

  GrpcAgents(AgentChannels channels, InstantSource clock, AgentLink.Timing timing) {
    this.channels = channels;
    this.clock = clock;
    this.timing = timing;
    this.heartbeats = new HeartbeatMonitor(timing.heartbeatTimeout());
  }

  @Override
  public void attach(UnitKey unit, AgentTarget target, DesiredAgent desired) {
    links.compute(
        unit,
        (key, current) -> {
          if (current != null && current.target().equals(target)) {
            current.setDesired(desired);
            return current;
          }
          if (current != null) {
            current.close();
          }
          return open(unit, target, desired);
        });
  }

  @Override
  public void detach(UnitKey unit) {
    AgentLink link = links.remove(unit);
    if (link != null) {
      link.close();
    }
  }

  @Override
  public Optional<AgentView> view(UnitKey unit) {
    return Optional.ofNullable(links.get(unit)).map(AgentLink::view);
  }

  @Override
  public Optional<OperationWatch> follow(UnitKey unit, OperationRequest order, Runnable onChange) {
    return Optional.ofNullable(links.get(unit))
        .flatMap(AgentLink::channel)
        .map(channel -> GrpcOperationWatch.open(channel, order, onChange));
  }

  @Override
  public void kill(UnitKey unit, AgentView.EngineRun run, String reason) {
    EngineKill.send(requireChannel(unit), unit, run, reason);
  }

  @Override
  public Map<String, String> control(UnitKey unit, Map<String, String> request) {
    try {
      return InstanceServiceGrpc.newBlockingV2Stub(requireChannel(unit))
          .control(ControlMessage.newBuilder().putAllValues(request).build())
          .getValuesMap();
    } catch (StatusException e) {
      throw PluginException.retryable(AgentErrors.of(e), null);
    }
  }

  @Override
  public Map<String, String> probeStore(UnitKey unit, ProbeStoreRequest request) {
    try {
      return StoreServiceGrpc.newBlockingV2Stub(requireChannel(unit))
          .withDeadlineAfter(Duration.ofSeconds(30))
          .probe(request)
          .getErrorsMap();
    } catch (StatusException e) {
      throw PluginException.retryable(AgentErrors.of(e), null);
    }
  }

  private Channel requireChannel(UnitKey unit) {
    return Optional.ofNullable(links.get(unit))
        .flatMap(AgentLink::channel)
        .orElseThrow(() ->
            PluginException.retryable("the agent of %s is not connected".formatted(unit), null));
  }

  @Override
  public void onChange(Consumer<UnitKey> listener) {
    listeners.add(listener);
  }

  /**
   * Counts the agents that are connected ({@code connected}) and those that are not ({@code
   * silent}).
   */
  public Map<String, Long> states() {
    var states = new TreeMap<>(Map.of("connected", 0L, "silent", 0L));
    links
        .values()
        .forEach(
            link -> states.merge(link.view().connected() ? "connected" : "silent", 1L, Long::sum));
    return states;
  }

  @Override
  public void close() {
    links.keySet().forEach(this::detach);
    heartbeats.close();
    channels.close();
  }

  private AgentLink open(UnitKey unit, AgentTarget target, DesiredAgent desired) {
    var dependencies =
        new AgentLink.Dependencies(
            channels, pushLimiter, heartbeats, clock, timing, () -> notifyListeners(unit));
    var link = new AgentLink(unit, target, desired, dependencies);
    link.start();
    return link;
  }

  private void notifyListeners(UnitKey unit) {
    for (Consumer<UnitKey> listener : listeners) {
      try {
        listener.accept(unit);
      } catch (RuntimeException e) {
        LOG.warn("a listener failed on a change of agent {}", unit, e);
      }
    }
  }
}
