package io.upm.plugin.zookeeper.client;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.activity.AffectedClients.Client;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Lists the connections to the client ports of the server in the agent's Pod. ZooKeeper reports
 * nobody's login, so any of them may lack one.
 *
 * <p>They are read from the kernel's socket tables, because the command {@code stat} may be
 * forbidden, and lists only the port that it was sent to.
 */
public final class ConnectedClients {
  private static final List<Path> TABLES =
      List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));
  private static final String ESTABLISHED = "01";

  /** A session outlasts this, and a four-letter command of the runtime doesn't. */
  private static final Duration MIN_LIFETIME = Duration.ofMillis(500);

  private ConnectedClients() {}

  /** Leaves out 127.0.0.1, from which the agent and {@code upm connect} connect. */
  public static List<Client> of(Instance instance) {
    List<Integer> ports =
        List.of(
            ZookeeperEngine.port(instance, ZookeeperEngine.CLIENT),
            ZookeeperEngine.port(instance, ZookeeperEngine.CLIENT_TLS));
    return FileWork.get(
        "the Pod's connections can't be listed",
        () -> {
          Set<InetSocketAddress> before = connectedTo(ports);
          LockSupport.parkNanos(MIN_LIFETIME.toNanos());
          return connectedTo(ports).stream()
              .filter(before::contains)
              .map(remote -> remote.getAddress().getHostAddress())
              .filter(address -> !address.equals("127.0.0.1"))
              .map(address -> new Client(/* user= */ "", address))
              .toList();
        });
  }

  private static Set<InetSocketAddress> connectedTo(List<Integer> ports) throws IOException {
    var remotes = new HashSet<InetSocketAddress>();
    for (Path table : TABLES.stream().filter(Files::exists).toList()) {
      for (String line : Files.readAllLines(table, US_ASCII)) {
        // The columns are a number, the local address, the remote address and the state.
        String[] columns = line.strip().split("\\s+", 5);
        if (columns[3].equals(ESTABLISHED) && ports.contains(parse(columns[1]).getPort())) {
          remotes.add(parse(columns[2]));
        }
      }
    }
    return remotes;
  }

  /** The kernel prints an address as hexadecimal words of 32 bits, in the host's byte order. */
  private static InetSocketAddress parse(String text) throws IOException {
    int colon = text.indexOf(':');
    ByteBuffer address = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
    for (int at = 0; at < colon; at += 8) {
      address.putInt(HexFormat.fromHexDigits(text, at, at + 8));
    }
    return new InetSocketAddress(
        InetAddress.getByAddress(address.array()),
        HexFormat.fromHexDigits(text, colon + 1, text.length()));
  }
}
