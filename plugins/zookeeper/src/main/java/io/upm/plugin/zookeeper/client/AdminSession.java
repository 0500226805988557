package io.upm.plugin.zookeeper.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.kit.client.FirstPassword;
import io.upm.spi.Password;
import io.upm.spi.topology.Credential;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.stream.Stream;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.sasl.RealmCallback;
import javax.security.sasl.Sasl;
import javax.security.sasl.SaslClient;

/**
 * A session that can reconfigure an ensemble. It implements the four requests that this needs.
 * {@code ZooKeeperAdmin} takes its SASL login only from the JVM's JAAS configuration. The runtime
 * shares that among all plugins and their versions, so the passwords of all ensembles would be
 * global state. For TLS it also needs Netty.
 */
public final class AdminSession implements AutoCloseable {
  private static final int RECONFIG = 16;
  private static final int SASL = 102;
  private static final int CLOSE = -11;
  private static final int SESSION_MILLIS = 10_000;
  private static final int MAX_REPLY_BYTES = 1 << 20;
  public static final String WRONG_PASSWORD =
      "the server rejects the user or password; it loads the Secret's credentials"
          + " at its next restart";
  private static final Map<Integer, String> ERRORS =
      Map.of(
          -13, "the new configuration would have no quorum connected to the leader",
          -14, "another reconfiguration is in progress",
          -102, "the user is not the ensemble's administrator",
          -103, "the configuration version has changed",
          -115, WRONG_PASSWORD,
          -124, WRONG_PASSWORD);

  private final Socket socket;
  private int requests;

  private AdminSession(Socket socket) {
    this.socket = socket;
  }

  /** Logs in with SASL DIGEST-MD5, using the first password that the server accepts. */
  public static AdminSession open(FourLetterWords server, Credential credential)
      throws IOException {
    return new FirstPassword<>(IOException.class, e -> WRONG_PASSWORD.equals(e.getMessage()))
        .open(
            credential,
            server.timeout(),
            (password, _) -> {
              var session = new AdminSession(server.connectForLogin());
              try {
                session.logIn(credential.user(), password);
                return session;
              } catch (IOException e) {
                session.close();
                throw e;
              }
            });
  }

  /**
   * Reconfigures the ensemble if its configuration still has the given version. A leader that
   * demotes itself may close the connection without a reply, so only the next observation shows the
   * result.
   *
   * @param joining a server's configuration line; empty for none
   * @param leaving a server's id; empty for none
   */
  public void reconfigure(String joining, String leaving, long version) throws IOException {
    byte[] body =
        concat(
            text(joining),
            text(leaving),
            text(""),
            ByteBuffer.allocate(8).putLong(version).array());
    try {
      request(RECONFIG, body);
    } catch (EOFException ignored) {
      // A leader that demotes itself may close the connection.
    }
  }

  private void logIn(String user, Password password) throws IOException {
    // The connect request: protocol version, last zxid, timeout, session id, session password,
    // read-only flag.
    exchange(
        ByteBuffer.allocate(45)
            .putInt(0)
            .putLong(0)
            .putInt(SESSION_MILLIS)
            .putLong(0)
            .putInt(16)
            .array());
    SaslClient sasl =
        Sasl.createSaslClient(
            new String[] {"DIGEST-MD5"},
            user,
            "zookeeper",
            "zk-sasl-md5",
            null,
            callbacks -> Stream.of(callbacks).forEach(one -> handleCallback(one, user, password)));
    byte[] token = new byte[0];
    while (!sasl.isComplete()) {
      ByteBuffer reply = request(SASL, lengthPrefixed(token));
      byte[] challenge = new byte[Math.max(0, reply.getInt())];
      reply.get(challenge);
      token = sasl.evaluateChallenge(challenge);
    }
  }

  private static void handleCallback(Callback callback, String user, Password password) {
    switch (callback) {
      case NameCallback name -> name.setName(user);
      case PasswordCallback secret -> secret.setPassword(password.reveal().toCharArray());
      case RealmCallback realm -> realm.setText(realm.getDefaultText());
      default -> {}
    }
  }

  private ByteBuffer request(int type, byte[] body) throws IOException {
    ByteBuffer reply =
        exchange(concat(ByteBuffer.allocate(8).putInt(++requests).putInt(type).array(), body));
    // The error code follows the request id and a zxid.
    int error = reply.position(12).getInt();
    if (error != 0) {
      throw new IOException(ERRORS.getOrDefault(error, "the server returned error " + error));
    }
    return reply;
  }

  private ByteBuffer exchange(byte[] packet) throws IOException {
    socket.getOutputStream().write(lengthPrefixed(packet));
    var in = new DataInputStream(socket.getInputStream());
    byte[] length = in.readNBytes(4);
    if (length.length < 4) {
      throw new EOFException("the server closed the connection");
    }
    byte[] reply = new byte[Math.clamp(ByteBuffer.wrap(length).getInt(), 0, MAX_REPLY_BYTES)];
    in.readFully(reply);
    return ByteBuffer.wrap(reply);
  }

  /** Encodes a string. An empty string is sent as null. */
  private static byte[] text(String text) {
    return text.isEmpty()
        ? ByteBuffer.allocate(4).putInt(-1).array()
        : lengthPrefixed(text.getBytes(UTF_8));
  }

  private static byte[] lengthPrefixed(byte[] bytes) {
    return ByteBuffer.allocate(4 + bytes.length).putInt(bytes.length).put(bytes).array();
  }

  private static byte[] concat(byte[]... parts) {
    var all = new ByteArrayOutputStream();
    Stream.of(parts).forEach(all::writeBytes);
    return all.toByteArray();
  }

  @Override
  public void close() {
    try (socket) {
      request(CLOSE, new byte[0]);
    } catch (IOException ignored) {
      // The session will expire by itself.
    }
  }
}
