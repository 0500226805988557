package io.upm.plugin.zookeeper.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.kit.client.NetworkFailure;
import io.upm.plugin.kit.client.ServerTrust;
import io.upm.plugin.zookeeper.ZookeeperEngine;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Instance;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import javax.net.ssl.SSLSocket;

/**
 * Sends four-letter-word commands, which need no authentication, to a server.
 *
 * @param tls the server's TLS port, if it is known. Logins always use it, and commands only if they
 *     have to
 */
public record FourLetterWords(String host, int port, Optional<TlsPort> tls, Duration timeout) {
  /** A reply may list every session or watch. */
  private static final int MAX_REPLY_BYTES = 1 << 20;

  private static final String LOOPBACK = "127.0.0.1";

  /** Creates a client for a server that is not known to offer TLS. */
  public FourLetterWords(String host, int port, Duration timeout) {
    this(host, port, Optional.empty(), timeout);
  }

  /** The server in the agent's Pod. */
  public static FourLetterWords local(Instance instance, Duration timeout) {
    return new FourLetterWords(
        LOOPBACK, ZookeeperEngine.port(instance, ZookeeperEngine.CLIENT), timeout);
  }

  /** Describes a connection failure for users. */
  public static String describe(IOException failure) {
    return NetworkFailure.sentence(failure).orElse(String.valueOf(failure.getMessage()));
  }

  public String send(String command) throws IOException {
    try (Socket socket = connect()) {
      return exchange(socket, command);
    }
  }

  private static String exchange(Socket socket, String command) throws IOException {
    socket.getOutputStream().write(command.getBytes(UTF_8));
    return new String(socket.getInputStream().readNBytes(MAX_REPLY_BYTES), UTF_8);
  }

  /** Returns the certificate that a TLS port presents, or empty if it doesn't answer. */
  public Optional<X509Certificate> certificateAt(int tlsPort) {
    var presented = new AtomicReference<X509Certificate>();
    ServerTrust recording =
        ServerTrust.matching(
            certificate -> {
              presented.set(certificate);
              return true;
            },
            /* refusal= */ "");
    try (var socket = recording.startTls(connectTo(tlsPort), host)) {
      socket.startHandshake();
    } catch (IOException e) {
      // A server that demands a client certificate has presented its own before it fails.
    }
    return Optional.ofNullable(presented.get());
  }

  /** Sends a command for an action or a metrics scrape, and makes a failure retryable. */
  public String sendOrThrow(String command) {
    try {
      return send(command);
    } catch (IOException e) {
      throw PluginException.retryable("the server can't be queried: " + describe(e), e);
    }
  }

  /**
   * Returns empty if the server is not serving requests, because it has no leader or is syncing.
   * Its two commands share the timeout.
   */
  public Optional<ServingMember> read() throws IOException {
    long began = System.nanoTime();
    String srvr = sendUnlessDismissed("srvr");
    if (srvr.isEmpty()) {
      return Optional.empty();
    }
    // A socket's timeout of 0 would be none.
    long leftMillis = Math.max(1, timeout.minusNanos(System.nanoTime() - began).toMillis());
    var rest = new FourLetterWords(host, port, tls, Duration.ofMillis(leftMillis));
    return ServingMember.parse(srvr, rest.sendUnlessDismissed("conf"));
  }

  /**
   * Returns an empty reply if the server closes the connection that it has accepted. While it has
   * no leader, it does that on its TLS port before the handshake.
   */
  private String sendUnlessDismissed(String command) throws IOException {
    try (Socket socket = connect()) {
      try {
        return exchange(socket, command);
      } catch (IOException e) {
        if (socket instanceof SSLSocket && isClosedByPeer(e)) {
          return "";
        }
        throw e;
      }
    }
  }

  private static boolean isClosedByPeer(IOException failure) {
    return failure instanceof SocketException
        || failure.getCause() instanceof SocketException
        || failure.getCause() instanceof EOFException;
  }

  /** Parses the lines of a reply that have a name and a value. */
  public static Map<String, String> pairs(String reply, String separator) {
    return reply
        .lines()
        .map(line -> line.split(separator, 2))
        .filter(parts -> parts.length == 2)
        .collect(
            Collectors.toMap(parts -> parts[0], parts -> parts[1].strip(), (first, _) -> first));
  }

  /** Opens a connection for a login. It never uses TLS with an unverified certificate. */
  Socket connectForLogin() throws IOException {
    return tls.isPresent()
        ? tls.get().trust().startTls(connectTo(tls.get().number()), host)
        : connectTo(port);
  }

  private Socket connect() throws IOException {
    if (tls.filter(TlsPort::required).isPresent()) {
      return connectWithTls(tls.get().number());
    }
    try {
      return connectTo(port);
    } catch (ConnectException refused) {
      if (host.equals(LOOPBACK)) {
        throw refused;
      }
      // The server may require TLS although its agent hasn't reported that yet.
      return connectWithTls(ZookeeperEngine.CLIENT_TLS.number());
    }
  }

  /**
   * Doesn't verify the server, because commands contain no secret. Their replies decide the
   * Services' endpoints, so they must also work while an agent is unreachable, and between a
   * renewal and the agent's report of it.
   */
  private Socket connectWithTls(int number) throws IOException {
    return ServerTrust.ANY.startTls(connectTo(number), host);
  }

  private Socket connectTo(int number) throws IOException {
    var socket = new Socket();
    try {
      socket.setSoTimeout((int) timeout.toMillis());
      socket.connect(new InetSocketAddress(host, number), (int) timeout.toMillis());
      return socket;
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }
}
