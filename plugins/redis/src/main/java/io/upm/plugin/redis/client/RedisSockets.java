package io.upm.plugin.redis.client;

import io.upm.plugin.kit.client.ServerTrust;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import javax.net.ssl.SSLSocket;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultJedisSocketFactory;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Opens the socket for a login, with TLS if the process accepts nothing else. That needn't be known
 * in advance, because a server must stay manageable while its agent is down.
 */
public record RedisSockets(RedisLogin login, Duration timeout) {
  /** The host has just answered, so a longer wait means that a firewall drops the TLS port. */
  private static final Duration SECOND_PORT_TIMEOUT = Duration.ofMillis(250);

  public Socket open() throws IOException {
    TlsAccess tls = login.tls();
    if (tls.required() || (tls.port() == login.port() && !answersWithoutTls())) {
      return encrypt(connect(tls.port(), timeout));
    }
    try {
      return connect(login.port(), timeout);
    } catch (JedisException e) {
      if (tls.port() == 0 || RedisFailure.of(e).kind() != RedisFailure.Kind.ABSENT) {
        throw e;
      }
      return encrypt(connectToTlsPort(e));
    }
  }

  /**
   * Performs the handshake within the socket's timeout. The server is verified afterwards, if the
   * login has CAs, so that all logins can resume the same TLS sessions. A failure closes the
   * socket.
   */
  private Socket encrypt(Socket plain) throws IOException {
    try {
      SSLSocket socket = ServerTrust.ANY.startTls(plain, login.host());
      socket.startHandshake();
      if (login.tls().cas().isPresent()) {
        login.tls().cas().verify(socket);
      }
      return socket;
    } catch (IOException e) {
      plain.close();
      throw e;
    }
  }

  private Socket connectToTlsPort(JedisException plainRefusal) {
    try {
      return connect(login.tls().port(), SECOND_PORT_TIMEOUT);
    } catch (JedisException e) {
      throw plainRefusal;
    }
  }

  /** Sends no password. Redis replies with an error, and a TLS port closes the connection. */
  private boolean answersWithoutTls() throws IOException {
    try (Socket socket = connect(login.port(), timeout)) {
      socket.getOutputStream().write("PING\r\n".getBytes(StandardCharsets.US_ASCII));
      int first = socket.getInputStream().read();
      return first == '-' || first == '+';
    } catch (SocketException reset) {
      return false;
    }
  }

  private Socket connect(int port, Duration connectTimeout) {
    var config =
        DefaultJedisClientConfig.builder()
            .connectionTimeoutMillis(Math.toIntExact(connectTimeout.toMillis()))
            .socketTimeoutMillis(Math.toIntExact(timeout.toMillis()))
            .build();
    return new DefaultJedisSocketFactory(new HostAndPort(login.host(), port), config)
        .createSocket();
  }
}
