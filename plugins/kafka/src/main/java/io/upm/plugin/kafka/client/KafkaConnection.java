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
import java.util.EnumSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLHandshakeException;
import org.apache.kafka.common.errors.RetriableException;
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

/**
 * A connection to one node, with one deadline for all its requests. Kafka's admin client is not
 * used, because it picks any node, starts its own threads, and registers a security provider that
 * prevents the plugin from being unloaded. Requests use the versions of 3.9, which newer releases
 * support.
 */
public final class KafkaConnection implements AutoCloseable {
  /** How long a node waits for the controller. */
  public static final int TIMEOUT_MS = 10_000;

  private static final int MAX_RESPONSE_BYTES = 16 << 20;
  private static final Pattern ERROR_MESSAGE = Pattern.compile("errorMessage='(.+?)'[,)]");

  private final Socket tcp = new Socket();
  private Socket socket = tcp;

  /** The connect timeout is short, because DNS may still return a Pod's old address. */
  private static final int CONNECT_MS = 2500;

  private final String host;
  private final long deadline;
  private int correlationId;

  private KafkaConnection(String host, Duration timeout) {
    this.host = host;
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
    var wire = new KafkaConnection(host, timeout);
    try {
      wire.tcp.setTcpNoDelay(true);
      wire.tcp.connect(
          new InetSocketAddress(host, port), Math.min(wire.remainingMillis(), CONNECT_MS));
      wire.tcp.setSoTimeout(wire.remainingMillis());
      wire.socket = transport.over(wire.tcp, host);
      wire.logIn(login);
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

  private void logIn(NodeLogin login) throws IOException, GeneralSecurityException {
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
   * Sends a request and returns the response.
   *
   * @param tolerated the errors that the caller handles
   * @throws PluginException for any other error, anywhere in the response
   */
  @SuppressWarnings("TypeParameterUnusedInFormals")
  public <A extends ApiMessage> A send(ApiMessage request, Errors... tolerated) {
    return sendInVersion(ApiKeys.forId(request.apiKey()).latestVersion(false), request, tolerated);
  }

  /** Sends a request in an older version. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  <A extends ApiMessage> A sendInVersion(short version, ApiMessage request, Errors... tolerated) {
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
    String message =
        "Kafka returned an error: " + (matcher.find() ? matcher.group(1) : error.message());
    boolean retryable =
        error.exception() instanceof RetriableException
            || EnumSet.of(
                    Errors.SASL_AUTHENTICATION_FAILED,
                    Errors.INVALID_REPLICATION_FACTOR,
                    Errors.REASSIGNMENT_IN_PROGRESS)
                .contains(error);
    return retryable
        ? PluginException.retryable(message, error.exception())
        : PluginException.user(message);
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
    FileWork.run("a connection can't be closed", tcp::close);
  }
}
