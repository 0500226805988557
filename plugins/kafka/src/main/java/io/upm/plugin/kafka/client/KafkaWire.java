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
public final class KafkaWire implements AutoCloseable {
  /** How long a node waits for the controller. */
  public static final int TIMEOUT_MS = 10_000;

  private static final int LARGEST_ANSWER = 16 << 20;
  private static final Pattern WORDS = Pattern.compile("errorMessage='(.+?)'[,)]");

  private final Socket socket = new Socket();

  /** The connect timeout is short, because DNS may still return a Pod's old address. */
  private static final int CONNECT_MS = 2500;

  private final String host;
  private final long deadline;
  private int asked;

  private KafkaWire(String host, Duration limit) {
    this.host = host;
    this.deadline = System.nanoTime() + limit.toNanos();
  }

  /** Connects, and logs in as a node. */
  public static KafkaWire open(String host, int port, Password password, Duration limit) {
    return open(host, port, NodeLogin.of(password), limit);
  }

  /** Connects, and logs in with any name and password. */
  public static KafkaWire open(String host, int port, NodeLogin login, Duration limit) {
    var wire = new KafkaWire(host, limit);
    try {
      wire.socket.setTcpNoDelay(true);
      wire.socket.connect(new InetSocketAddress(host, port), Math.min(wire.left(), CONNECT_MS));
      wire.logIn(login);
      return wire;
    } catch (IOException | GeneralSecurityException | PluginException e) {
      wire.close();
      throw e instanceof PluginException told ? told : wire.silent(e);
    }
  }

  /** Whether {@link #open} failed because of the password. */
  public static boolean isWrongPassword(PluginException failure) {
    return failure.getCause() instanceof SaslAuthenticationException;
  }

  private void logIn(NodeLogin login) throws IOException, GeneralSecurityException {
    ask(new SaslHandshakeRequestData().setMechanism(ScramMechanism.SCRAM_SHA_512.mechanismName()));
    var client = new ScramSaslClient(ScramMechanism.SCRAM_SHA_512, login);
    byte[] sent = client.evaluateChallenge(new byte[0]);
    while (!client.isComplete()) {
      SaslAuthenticateResponseData answer =
          ask(new SaslAuthenticateRequestData().setAuthBytes(sent));
      sent = client.evaluateChallenge(answer.authBytes());
    }
  }

  /**
   * Sends a request and returns the response.
   *
   * @param tolerated the errors that the caller handles
   * @throws PluginException for any other error, anywhere in the response
   */
  @SuppressWarnings("TypeParameterUnusedInFormals")
  public <A extends ApiMessage> A ask(ApiMessage request, Errors... tolerated) {
    return askInVersion(ApiKeys.forId(request.apiKey()).latestVersion(false), request, tolerated);
  }

  /** Sends a request in an older version. */
  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
  <A extends ApiMessage> A askInVersion(short version, ApiMessage request, Errors... tolerated) {
    var header = new RequestHeader(ApiKeys.forId(request.apiKey()), version, "upm", ++asked);
    AbstractResponse answer =
        AbstractResponse.parseResponse(
            exchange(
                RequestUtils.serialize(
                    header.data(), header.headerVersion(), request, header.apiVersion())),
            header);
    for (Errors error : answer.errorCounts().keySet()) {
      if (error != Errors.NONE && !List.of(tolerated).contains(error)) {
        throw refusal(error, answer);
      }
    }
    return (A) answer.data();
  }

  private ByteBuffer exchange(ByteBuffer request) {
    try {
      int length = request.remaining();
      socket
          .getOutputStream()
          .write(ByteBuffer.allocate(4 + length).putInt(length).put(request).array());
      socket.setSoTimeout(left());
      var in = new DataInputStream(socket.getInputStream());
      int size = in.readInt();
      if (size < 0 || size > LARGEST_ANSWER) {
        throw new IOException("the response has an invalid size of %s bytes".formatted(size));
      }
      var answer = new byte[size];
      in.readFully(answer);
      return ByteBuffer.wrap(answer);
    } catch (IOException e) {
      throw silent(e);
    }
  }

  /**
   * Each response type has its error message in a different field, so the message is extracted from
   * the response's text.
   */
  private static PluginException refusal(Errors error, AbstractResponse answer) {
    Matcher words = WORDS.matcher(answer.data().toString());
    String sentence =
        "Kafka returned an error: " + (words.find() ? words.group(1) : error.message());
    boolean passes =
        error.exception() instanceof RetriableException
            || EnumSet.of(
                    Errors.SASL_AUTHENTICATION_FAILED,
                    Errors.INVALID_REPLICATION_FACTOR,
                    Errors.REASSIGNMENT_IN_PROGRESS)
                .contains(error);
    return passes
        ? PluginException.retryable(sentence, error.exception())
        : PluginException.user(sentence);
  }

  private int left() throws IOException {
    long millis = Duration.ofNanos(deadline - System.nanoTime()).toMillis();
    if (millis <= 0) {
      throw new SocketTimeoutException("no answer in time");
    }
    return Math.toIntExact(millis);
  }

  private PluginException silent(Exception cause) {
    return PluginException.retryable(
        "the request to %s failed: %s".formatted(host, cause.getClass().getSimpleName()), cause);
  }

  @Override
  public void close() {
    FileWork.run("a connection can't be closed", socket::close);
  }
}
