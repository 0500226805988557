package io.upm.plugin.zookeeper.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Sends four-letter-word commands, which need no authentication, to a server. */
public record FourLetters(String host, int port, Duration limit) {
  /** A reply may list every session or watch. */
  private static final int MOST_BYTES = 1 << 20;

  /** The server in the agent's Pod. */
  public static FourLetters beside(Instance instance, Duration limit) {
    return new FourLetters(
        "127.0.0.1", ZookeeperEngine.port(instance, ZookeeperEngine.CLIENT), limit);
  }

  /** Describes a connection failure for users. */
  public static String why(IOException failure) {
    return NetworkFailure.sentence(failure).orElse(String.valueOf(failure.getMessage()));
  }

  public String ask(String word) throws IOException {
    try (Socket socket = connect()) {
      socket.getOutputStream().write(word.getBytes(UTF_8));
      return new String(socket.getInputStream().readNBytes(MOST_BYTES), UTF_8);
    }
  }

  /** Sends a command for an action or a metrics scrape, and makes a failure retryable. */
  public String tell(String word) {
    try {
      return ask(word);
    } catch (IOException e) {
      throw PluginException.retryable("the server can't be queried: " + why(e), e);
    }
  }

  /**
   * Returns empty if the server is not serving requests, because it has no leader or is syncing.
   */
  public Optional<ServingMember> read() throws IOException {
    return ServingMember.parse(ask("srvr"), ask("conf"));
  }

  /** Parses the lines of a reply that have a name and a value. */
  public static Map<String, String> pairs(String answer, String between) {
    return answer
        .lines()
        .map(line -> line.split(between, 2))
        .filter(parts -> parts.length == 2)
        .collect(
            Collectors.toMap(parts -> parts[0], parts -> parts[1].strip(), (first, _) -> first));
  }

  Socket connect() throws IOException {
    var socket = new Socket();
    try {
      socket.setSoTimeout((int) limit.toMillis());
      socket.connect(new InetSocketAddress(host, port), (int) limit.toMillis());
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }
}
