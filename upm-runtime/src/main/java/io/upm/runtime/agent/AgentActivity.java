package io.upm.runtime.agent;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.upm.agent.protocol.v1.ActivityRequest;
import io.upm.agent.protocol.v1.ActivityServiceGrpc;
import io.upm.agent.protocol.v1.ActivitySubject;
import io.upm.runtime.pki.CertificateAuthority;
import java.time.Duration;
import java.time.InstantSource;

/**
 * Reads a unit's activity for the hub. It has connections of its own, because the request may reach
 * a replica of the runtime that isn't the leader.
 */
public final class AgentActivity implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final KubernetesClient client;
  private final AgentChannels channels;

  public AgentActivity(
      KubernetesClient client, CertificateAuthority authority, InstantSource clock) {
    this.client = client;
    this.channels = new AgentChannels(authority, clock, AgentChannels.PORT, () -> {});
  }

  /** Returns a JSON object with {@code tables}, {@code parameters} or {@code problem}. */
  public String read(UnitKey unit, ActivitySubject subject) {
    Pod pod = client.pods().inNamespace(unit.namespace()).withName(unit.name()).get();
    if (pod == null || pod.getStatus().getPodIP() == null) {
      return problem("its Pod isn't running");
    }
    ManagedChannel channel =
        channels.open(
            unit, new AgentTarget(pod.getStatus().getPodIP(), pod.getMetadata().getUid()));
    try {
      return ActivityServiceGrpc.newBlockingV2Stub(channel)
          .withDeadlineAfter(TIMEOUT)
          .read(ActivityRequest.newBuilder().setSubject(subject).build())
          .getJson();
    } catch (StatusException e) {
      return problem("its agent failed: " + AgentErrors.of(e));
    } finally {
      channel.shutdownNow();
    }
  }

  private static String problem(String message) {
    return JsonNodeFactory.instance.objectNode().put("problem", message).toString();
  }

  @Override
  public void close() {
    channels.close();
  }
}
