package io.upm.runtime.agent;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.upm.agent.protocol.v1.ActivateRequest;
import io.upm.agent.protocol.v1.ConfigureRequest;
import io.upm.agent.protocol.v1.DropRequest;
import io.upm.agent.protocol.v1.InstanceServiceGrpc;
import io.upm.agent.protocol.v1.InventoryRequest;
import io.upm.agent.protocol.v1.InventoryResponse;
import io.upm.agent.protocol.v1.PluginRef;
import io.upm.agent.protocol.v1.PluginServiceGrpc;
import io.upm.agent.protocol.v1.PushRequest;
import io.upm.agent.protocol.v1.PushResponse;
import io.upm.agent.protocol.v1.RestartRequest;
import io.upm.host.archive.PluginKey;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Brings an agent up to date: uploads the plugin, activates it, sends the instance document, and
 * restarts the engine if required. Every call has a deadline, and every step is idempotent.
 */
final class AgentSync {
  private static final Duration ACTIVATION_TIMEOUT = Duration.ofSeconds(60);

  /** An engine may take long to stop. The agent continues even if the runtime stops waiting. */
  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(10);

  private static final Duration PUSH_TIMEOUT = Duration.ofMinutes(5);

  /** Thrown when a step fails. The message says which one and why. */
  static final class SyncException extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean timedOut;

    SyncException(String summary, Throwable cause) {
      super(summary + ": " + AgentErrors.of(cause), cause);
      this.timedOut =
          cause instanceof StatusException failed
              && failed.getStatus().getCode() == Status.Code.DEADLINE_EXCEEDED;
    }

    /** Returns whether the call timed out without an answer. */
    boolean timedOut() {
      return timedOut;
    }
  }

  private final Channel channel;
  private final PluginPushLimiter pushLimiter;
  private final Duration callTimeout;

  /**
   * @param callTimeout timeout of a short call
   */
  AgentSync(Channel channel, PluginPushLimiter pushLimiter, Duration callTimeout) {
    this.channel = channel;
    this.pushLimiter = pushLimiter;
    this.callTimeout = callTimeout;
  }

  /**
   * @param reported the agent's last report
   * @throws InterruptedException if the link is closed
   */
  void sync(DesiredAgent desired, AgentView.Report reported)
      throws SyncException, InterruptedException {
    Optional<DesiredAgent.Zip> plugin = desired.pluginToActivate(reported);
    try {
      if (plugin.isPresent()) {
        sync(plugin.get());
      }
    } catch (SyncException e) {
      // The document may stop or fence the engine, so it doesn't depend on another plugin.
      syncDocument(desired, reported);
      throw e;
    }
    syncDocument(desired, reported);
    Optional<String> rejected = desired.pluginToDrop(reported);
    if (rejected.isPresent()) {
      drop(rejected.get());
    }
  }

  private void syncDocument(DesiredAgent desired, AgentView.Report reported) throws SyncException {
    if (reported.revision() < desired.revision()) {
      configure(desired);
    }
    if (needsRestart(desired, reported)) {
      restart(desired);
    }
  }

  private void drop(String digest) throws SyncException {
    try {
      PluginServiceGrpc.newBlockingV2Stub(channel)
          .withDeadlineAfter(callTimeout)
          .drop(DropRequest.newBuilder().setDigest(digest).build());
    } catch (StatusException e) {
      throw new SyncException("a rejected plugin could not be deleted", e);
    }
  }

  /** Returns whether the engine must be restarted for a configuration that is already rendered. */
  static boolean needsRestart(DesiredAgent desired, AgentView.Report reported) {
    return desired.restart()
        && reported.config().pendingRestart()
        && reported.config().revision() >= desired.revision();
  }

  private void restart(DesiredAgent desired) throws SyncException {
    try {
      InstanceServiceGrpc.newBlockingV2Stub(channel)
          .withDeadlineAfter(RESTART_TIMEOUT)
          .restart(RestartRequest.newBuilder().setRevision(desired.revision()).build());
    } catch (StatusException e) {
      throw new SyncException("the engine could not be restarted", e);
    }
  }

  private void sync(DesiredAgent.Zip zip) throws SyncException, InterruptedException {
    PluginRef ref = ref(zip.key());
    var plugins = PluginServiceGrpc.newBlockingV2Stub(channel);
    try {
      InventoryResponse inventory =
          plugins.withDeadlineAfter(callTimeout).inventory(InventoryRequest.getDefaultInstance());
      boolean stored =
          inventory.getKeptList().stream().anyMatch(one -> one.getDigest().equals(ref.getDigest()));
      if (!stored) {
        push(zip, ref);
      }
    } catch (StatusException | IOException e) {
      throw new SyncException("plugin " + zip.key() + " could not be pushed", e);
    }
    try {
      plugins
          .withDeadlineAfter(ACTIVATION_TIMEOUT)
          .activate(ActivateRequest.newBuilder().setRef(ref).build());
    } catch (StatusException e) {
      throw new SyncException("plugin " + zip.key() + " could not be activated", e);
    }
  }

  private void push(DesiredAgent.Zip zip, PluginRef ref)
      throws StatusException, IOException, InterruptedException {
    try (PluginPushLimiter.Permit permit = pushLimiter.acquire()) {
      push(pushLimiter.chunks(zip), ref);
    }
  }

  private void push(List<ByteString> chunks, PluginRef ref)
      throws StatusException, InterruptedException {
    BlockingClientCall<PushRequest, PushResponse> call =
        PluginServiceGrpc.newBlockingV2Stub(channel).withDeadlineAfter(PUSH_TIMEOUT).push();
    boolean done = false;
    try {
      boolean open = call.write(PushRequest.newBuilder().setRef(ref).build());
      for (int next = 0; open && next < chunks.size(); next++) {
        open = call.write(PushRequest.newBuilder().setChunk(chunks.get(next)).build());
      }
      call.halfClose();
      // No response and no error means that the agent closed the call without an answer.
      if (call.read() == null) {
        throw Status.INTERNAL.withDescription("the agent did not answer").asException();
      }
      done = true;
    } finally {
      if (!done) {
        call.cancel("aborted", null);
      }
    }
  }

  private void configure(DesiredAgent desired) throws SyncException {
    try {
      InstanceServiceGrpc.newBlockingV2Stub(channel)
          .withDeadlineAfter(callTimeout)
          .configure(ConfigureRequest.newBuilder().setDocument(desired.document()).build());
    } catch (StatusException e) {
      throw new SyncException(
          "revision %d of the instance document could not be pushed".formatted(desired.revision()),
          e);
    }
  }

  private static PluginRef ref(PluginKey key) {
    return PluginRef.newBuilder()
        .setId(key.id())
        .setVersion(key.version())
        .setDigest(key.digest())
        .build();
  }
}
