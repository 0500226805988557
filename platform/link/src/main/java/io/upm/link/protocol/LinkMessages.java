package io.upm.link.protocol;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Set;

/** The JSON payloads of frames. A text that the other side has omitted is empty. */
public final class LinkMessages {
  /** The path of the hub's WebSocket. */
  public static final String PATH = "/link";

  /** The number of unread bytes that a response may have at the hub. */
  static final int WINDOW_BYTES = 128 << 10;

  static final int MAX_REQUEST_BYTES = 4 << 20;

  private LinkMessages() {}

  /**
   * The hub's first message.
   *
   * @param replica the id of the hub's process
   */
  public record Challenge(String nonce, String replica) {
    public Challenge {
      requireNonNull(nonce);
      requireNonNull(replica);
    }
  }

  /**
   * The link's answer to a challenge.
   *
   * @param token empty unless the link is joining
   * @param clusterUid the UID of the namespace kube-system; empty if it is unknown
   * @param process a random id that changes with each start of the link
   * @param heartbeatMillis the interval of the heartbeats in both directions
   */
  public record Hello(
      String publicKey,
      String signature,
      String token,
      String clusterUid,
      String process,
      String version,
      long heartbeatMillis) {
    public Hello {
      requireNonNull(publicKey);
      requireNonNull(signature);
      requireNonNull(process);
      token = requireNonNullElse(token, "");
      clusterUid = requireNonNullElse(clusterUid, "");
      version = requireNonNullElse(version, "");
    }

    /** The token is a secret. */
    @Override
    public String toString() {
      return "Hello from process " + process;
    }
  }

  /**
   * The hub has accepted the link.
   *
   * @param replicas the ids of the hub's running processes
   */
  public record Welcome(String cluster, Set<String> replicas) {
    public Welcome {
      requireNonNull(cluster);
      replicas = Set.copyOf(replicas);
    }
  }

  /**
   * The hub has refused the link.
   *
   * @param temporary whether the same credentials may be accepted soon
   */
  public record Refusal(String message, boolean temporary) {
    public Refusal {
      requireNonNull(message);
    }
  }

  /**
   * Shows the other end that the connection works.
   *
   * @param replicas from the hub, its running processes; from the link, those that it has reached
   */
  public record Heartbeat(Set<String> replicas) {
    public Heartbeat {
      replicas = Set.copyOf(requireNonNullElse(replicas, Set.of()));
    }
  }

  record ResponseHead(int status, List<String> warnings) {
    ResponseHead {
      warnings = List.copyOf(requireNonNullElse(warnings, List.of()));
    }
  }

  record Failure(String message) {}

  record Credit(int bytes) {}
}
