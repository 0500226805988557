package io.upm.plugin.redis.client;

import java.util.HashMap;
import java.util.List;

/**
 * One line of {@code CLIENT LIST}.
 *
 * @param lastCommand the command that it is running, or ran last, in lower case
 * @param host the address that it connects from, without the port
 * @param localAddress the server's address and port that it is connected to
 */
public record ConnectedClient(
    String id,
    String name,
    String flags,
    String lastCommand,
    String user,
    String host,
    String localAddress) {
  /** Lists the server's clients. */
  public static List<ConnectedClient> list(RedisSession session) throws RedisFailure {
    return session.call("CLIENT", "LIST").lines().map(ConnectedClient::parse).toList();
  }

  private static ConnectedClient parse(String line) {
    var fields = new HashMap<String, String>();
    for (String field : line.split(" ", -1)) {
      String[] parts = field.split("=", 2);
      fields.putIfAbsent(parts[0], parts[parts.length - 1]);
    }
    return new ConnectedClient(
        fields.getOrDefault("id", ""),
        fields.getOrDefault("name", ""),
        fields.getOrDefault("flags", ""),
        fields.getOrDefault("cmd", ""),
        fields.getOrDefault("user", ""),
        fields.getOrDefault("addr", "").replaceFirst(":\\d+$", ""),
        fields.getOrDefault("laddr", ""));
  }

  /**
   * Returns the commands that disconnect the clients in a blocking command. Redis answers those
   * with UNBLOCKED when it gets a source, and workers exit on that error. They reconnect after a
   * closed connection.
   */
  public static List<List<String>> commandsToDisconnectBlocked(RedisSession session)
      throws RedisFailure {
    return list(session).stream()
        // A pause doesn't hold XREAD, so its client may block again at any moment.
        .filter(client -> client.isBlocked() || client.lastCommand.equals("xread"))
        .map(client -> List.of("CLIENT", "KILL", "ID", client.id))
        .toList();
  }

  /** Whether it is an application that waits for a reply or for messages. */
  public boolean isWaitingApplication() {
    return (isBlocked() || flags.contains("P")) && !name.startsWith("sentinel-");
  }

  /** Whether it is a replica, a source or a Sentinel. */
  public boolean isPeer() {
    return flags.contains("S") || flags.contains("M") || name.startsWith("sentinel-");
  }

  /** A replica's source counts as blocked during a pause. */
  private boolean isBlocked() {
    return flags.contains("b") && !flags.contains("M");
  }
}
