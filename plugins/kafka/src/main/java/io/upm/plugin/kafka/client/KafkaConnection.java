package io.upm.plugin.kafka.client;

import io.upm.plugin.kit.FileWork;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.message.SaslAuthenticateRequestData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.jspecify.annotations.Nullable;

/**
 * A connection to one node, with one deadline for all its requests. It is for questions that this
 * node must answer: about its own state, or from metadata that it is known to have applied. Kafka's
 * admin client picks any node, and does everything else; see {@link #admin}.
 */
public final class KafkaConnection implements AutoCloseable {
  /** How long a node waits for the controller. */
  public static final int TIMEOUT_MS = 10_000;

  private static final int MAX_RESPONSE_BYTES = 16 << 20;
  private static final Pattern ERROR_MESSAGE = Pattern.compile("errorMessage='(.+?)'[,)]");

  /** The connect timeout is short, because DNS may still return a Pod's old address. */
  static final int CONNECT_MS = 2500;

  private final Socket tcp = new Socket();
  private Socket socket = tcp;
  private final String host;
  private final int port;
  private final Transport transport;
  private final NodeLogin login;
  private final long deadline;
  private int correlationId;
  private @Nullable KafkaAdmin admin;

  private KafkaConnection(
      String host, int port, Transport transport, NodeLogin login, Duration timeout) {
    this.host = host;
    this.port = port;
    this.transport = transport;
    this.login = login;
    this.deadline = System.nanoTime() + timeout.toNanos();
  }

  /** Connects, and logs in as a node. */
  public static KafkaConnection open(
      String host, int port, Transport transport, Password password, Duration timeout) {
    return open(host, port, transport, NodeLogin.of(password), timeout);
  }

  /** Connects, and logs in with any name and password. */
  public static KafkaConnection open(
      String host, int port, Transport transport, NodeLogin login, Duration timeout) {
    var wire = new KafkaConnection(host, port, transport, login, timeout);
    try {
      wire.tcp.setTcpNoDelay(true);
      wire.tcp.connect(
          new InetSocketAddress(host, port), Math.min(wire.remainingMillis(), CONNECT_MS));
      wire.tcp.setSoTimeout(wire.remainingMillis());
      wire.socket = transport.over(wire.tcp, host);
      wire.logIn();
      return wire;
    } catch (IOException | GeneralSecurityException | PluginException e) {
      wire.close();
      throw e instanceof PluginException pluginFailure ? pluginFailure : wire.connectionFailure(e);
    }
  }

  /** Whether {@link #open} failed because of the password. */
  public static boolean isWrongPassword(PluginException failure) {
    return failure.getCause() instanceof SaslAuthenticationException;
  }

  private void logIn() throws IOException, GeneralSecurityException {
    send(new SaslHandshakeRequestData().setMechanism(ScramMechanism.SCRAM_SHA_512.mechanismName()));
    var client = new ScramSaslClient(ScramMechanism.SCRAM_SHA_512, login);
    byte[] sent = client.evaluateChallenge(new byte[0]);
    while (!client.isComplete()) {
      SaslAuthenticateResponseData response =
          send(new SaslAuthenticateRequestData().setAuthBytes(sent));
      sent = client.evaluateChallenge(response.authBytes());
    }
  }

  /**
   * Returns an admin client for this node's cluster, with the login that the node has accepted. It
   * is created at the first call, and closed with this connection. Each of its calls may take as
   * long as this connection had left then. Wait for them with {@link KafkaResults}.
   */
  public Admin admin() {
    if (admin == null) {
      admin = KafkaAdmin.open(host, port, transport, login, millisLeft());
    }
    return admin.client();
  }

  /** The time until the deadline, as the timeout of an admin call that must end by then. */
  public int millisLeft() {
    return Math.clamp(
        Duration.ofNanos(deadline - System.nanoTime()).toMillis(), 1, Integer.MAX_VALUE);
  }

  /**
   * Sends a request and returns the response.
   *
   * @param tolerated the errors that the caller handles
   * @throws PluginException for any other error, anywhere in the response
   */
  @SuppressWarnings("TypeParameterUnusedInFormals")
  public <A extends ApiMessage> A send(ApiMessage request, Errors... tolerated) {
    return sendInVersion(versionOf(ApiKeys.forId(request.apiKey())), request, tolerated);
  }

  /** These versions are supported by Kafka 3.9 and by all later releases. */
  private static short versionOf(ApiKeys request) {
    return switch (request) {
      case DESCRIBE_TOPIC_PARTITIONS, LIST_PARTITION_REASSIGNMENTS -> 0;
      case DESCRIBE_CLUSTER, INCREMENTAL_ALTER_CONFIGS, SASL_HANDSHAKE -> 1;
      case DESCRIBE_QUORUM, SASL_AUTHENTICATE -> 2;
      case DESCRIBE_ACLS -> 3;
      case API_VERSIONS, DESCRIBE_CONFIGS -> 4;
      case LIST_GROUPS -> 5;
      case LIST_OFFSETS -> 9;
      // The last version that names a topic by its name.
      case FETCH -> 12;
      default -> throw new IllegalArgumentException("no version is chosen for " + request);
    };
  }

  /** Sends a request in a given version. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  public <A extends ApiMessage> A sendInVersion(
      short version, ApiMessage request, Errors... tolerated) {
    var header =
        new RequestHeader(ApiKeys.forId(request.apiKey()), version, "upm", ++correlationId);
    AbstractResponse response =
        AbstractResponse.parseResponse(
            exchange(
                RequestUtils.serialize(
                    header.data(), header.headerVersion(), request, header.apiVersion())),
            header);
    for (Errors error : response.errorCounts().keySet()) {
      if (error != Errors.NONE && !List.of(tolerated).contains(error)) {
        throw toException(error, response);
      }
    }
    return (A) response.data();
  }

  private ByteBuffer exchange(ByteBuffer request) {
    try {
      int length = request.remaining();
      socket
          .getOutputStream()
          .write(ByteBuffer.allocate(4 + length).putInt(length).put(request).array());
      socket.setSoTimeout(remainingMillis());
      var in = new DataInputStream(socket.getInputStream());
      int size = in.readInt();
      if (size < 0 || size > MAX_RESPONSE_BYTES) {
        throw new IOException("the response has an invalid size of %s bytes".formatted(size));
      }
      var response = new byte[size];
      in.readFully(response);
      return ByteBuffer.wrap(response);
    } catch (IOException e) {
      throw connectionFailure(e);
    }
  }

  /**
   * Each response type has its error message in a different field, so the message is extracted from
   * the response's text.
   */
  private static PluginException toException(Errors error, AbstractResponse response) {
    Matcher matcher = ERROR_MESSAGE.matcher(response.data().toString());
    return KafkaResults.toException(
        error.exception(matcher.find() ? matcher.group(1) : error.message()));
  }

  private int remainingMillis() throws IOException {
    long millis = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
    if (millis <= 0) {
      throw new SocketTimeoutException("no answer in time");
    }
    return Math.toIntExact(millis);
  }

  private PluginException connectionFailure(Exception cause) {
    String reason =
        cause instanceof SSLHandshakeException
            ? "TLS: " + cause.getMessage()
            : cause.getClass().getSimpleName();
    return PluginException.retryable("the request to %s failed: %s".formatted(host, reason), cause);
  }

  @Override
  public void close() {
    try (KafkaAdmin _ = admin) {
      FileWork.run("a connection can't be closed", tcp::close);
    }
  }
}
