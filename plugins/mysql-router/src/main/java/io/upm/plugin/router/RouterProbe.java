package io.upm.plugin.router;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Probes a router without connecting to a route. Such a connection would reach MySQL, and both
 * would log it and count it as a failed login from this address.
 *
 * <p>A router may close a route's port while its destination refuses connections. So it is ready as
 * long as one port is open, and reads continue while a primary is elected.
 */
final class RouterProbe {
  private static final int TIMEOUT_MILLIS = 1400;
  private static final String RESPONSE_PREFIX = "HTTP/";
  private static final List<Path> SOCKETS =
      List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"));

  private RouterProbe() {}

  static Health read(Instance instance, int httpPort) {
    try {
      requestHttp(httpPort);
      if (hasListeningRoute(instance)) {
        return new Health(true, true, "", "", Map.of(), Map.of());
      }
    } catch (IOException e) {
      return Health.down("the router doesn't answer: " + e.getMessage());
    }
    RoutedSet set = RoutedSet.of(instance);
    return Health.notReady(
        ("the router has no port open yet, or no server of UnitSet %s accepts"
                + " connections on port %s")
            .formatted(set.name(), set.port()));
  }

  /** Any HTTP status shows that the router is running. */
  private static void requestHttp(int port) throws IOException {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress("127.0.0.1", port), TIMEOUT_MILLIS);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket
          .getOutputStream()
          .write(
              "GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n".getBytes(US_ASCII));
      byte[] beginning = socket.getInputStream().readNBytes(RESPONSE_PREFIX.length());
      if (!RESPONSE_PREFIX.equals(new String(beginning, US_ASCII))) {
        throw new IOException("port " + port + " gave no HTTP response");
      }
    }
  }

  /** Reads the kernel's socket tables, in which ports are hexadecimal and state 0A is LISTEN. */
  private static boolean hasListeningRoute(Instance instance) throws IOException {
    String ports =
        Arrays.stream(RouterRoute.values())
            .map(route -> String.format(Locale.ROOT, "%04X", route.port(instance)))
            .collect(Collectors.joining("|"));
    Pattern listener = Pattern.compile(":(?:" + ports + ") \\S+ 0A ");
    for (Path table : SOCKETS) {
      if (Files.exists(table)) {
        try (var lines = Files.lines(table, US_ASCII)) {
          if (lines.anyMatch(listener.asPredicate())) {
            return true;
          }
        }
      }
    }
    return false;
  }
}
