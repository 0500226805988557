package io.upm.hub.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.javalin.http.Context;
import io.upm.hub.api.ApiCall;
import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.ApiProblem.Reason;
import io.upm.hub.api.HubJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads the parts of an {@link ApiCall} from a request. */
final class CallReader {
  static final int MAX_BODY_BYTES = 256 * 1024;

  private CallReader() {}

  /** Returns the call without its user and its body, which is read only after authentication. */
  static ApiCall readHead(Context context, int trustedProxies) {
    var headers = new HashMap<String, String>();
    for (String name : Collections.list(context.req().getHeaderNames())) {
      headers.put(
          name.toLowerCase(Locale.ROOT),
          String.join(
              name.equalsIgnoreCase("cookie") ? "; " : ", ",
              Collections.list(context.req().getHeaders(name))));
    }
    String address =
        clientAddress(
            context.req().getRemoteAddr(),
            headers.getOrDefault("x-forwarded-for", ""),
            trustedProxies);
    return new ApiCall(
        null,
        context.pathParamMap(),
        parseQuery(Objects.requireNonNullElse(context.queryString(), "")),
        headers,
        MissingNode.getInstance(),
        address);
  }

  /** Each trusted proxy appends its client. Anything further left may be forged. */
  static String clientAddress(String peer, String forwardedFor, int trustedProxies) {
    String[] hops = forwardedFor.split(",", -1);
    Optional<String> forwarded =
        trustedProxies == 0 || hops.length < trustedProxies
            ? Optional.empty()
            : parseAddress(hops[hops.length - trustedProxies]);
    return forwarded.or(() -> parseAddress(peer)).orElse("unknown");
  }

  private static Optional<String> parseAddress(String text) {
    String withoutPort =
        text.strip().replaceFirst("^(\\[.*]|[^:]*):\\d+$", "$1").replaceAll("[\\[\\]]|%.*", "");
    try {
      return Optional.of(InetAddress.ofLiteral(withoutPort).getHostAddress());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Javalin would drop a parameter that is badly encoded, and that could be dryRun. */
  private static Map<String, String> parseQuery(String query) {
    var parameters = new LinkedHashMap<String, String>();
    for (String pair : query.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (!pair.isEmpty()
          && parameters.put(decode(parts[0]), parts.length == 2 ? decode(parts[1]) : "") != null) {
        throw ApiProblem.invalid(decode(parts[0]), "This parameter occurs twice. Use it once.");
      }
    }
    return parameters;
  }

  private static String decode(String text) {
    try {
      return URLDecoder.decode(text, UTF_8);
    } catch (IllegalArgumentException e) {
      throw new ApiProblem(
          Reason.MALFORMED, "The query is not correctly encoded. Write a percent sign as %25.");
    }
  }

  /**
   * The start of a body.
   *
   * @param maxBytes the most that the whole body can have
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record BodyStart(byte[] bytes, long maxBytes) {}

  /** Reads all of a small body, whose size a request in chunks doesn't declare. */
  static BodyStart readBodyStart(Context context) {
    long declared = context.req().getContentLengthLong();
    if (declared > MAX_BODY_BYTES) {
      throw tooLarge();
    }
    try {
      byte[] start = context.req().getInputStream().readNBytes(BodiesInProgress.SMALL_BYTES);
      boolean complete = start.length < BodiesInProgress.SMALL_BYTES;
      return new BodyStart(
          start, complete ? start.length : declared < 0 ? MAX_BODY_BYTES : declared);
    } catch (IOException e) {
      throw incomplete();
    }
  }

  static JsonNode readBody(Context context, BodyStart start) {
    try {
      byte[] body =
          new SequenceInputStream(
                  new ByteArrayInputStream(start.bytes()), context.req().getInputStream())
              .readNBytes(MAX_BODY_BYTES + 1);
      if (body.length > MAX_BODY_BYTES) {
        throw tooLarge();
      }
      requireWellFormedText(body);
      return HubJson.MAPPER
          .reader()
          .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .readTree(body);
    } catch (JsonProcessingException e) {
      // The parser's message quotes the body, which may have a password.
      JsonLocation where = e.getLocation();
      throw new ApiProblem(
          Reason.MALFORMED,
          where == null
              ? "The body is nested too deeply, or has a value that is too long."
              : "The body is not valid JSON, or repeats a field, at line %d, column %d."
                  .formatted(where.getLineNr(), where.getColumnNr()));
    } catch (IOException e) {
      throw incomplete();
    }
  }

  /** The parser would replace a malformed byte, also in a password. Only UTF-16 has zero bytes. */
  static void requireWellFormedText(byte[] body) throws CharacterCodingException {
    if (IntStream.range(0, body.length).noneMatch(index -> body[index] == 0)) {
      var _ = UTF_8.newDecoder().decode(ByteBuffer.wrap(body));
    }
  }

  private static ApiProblem incomplete() {
    return new ApiProblem(Reason.MALFORMED, "The body is incomplete, or is not JSON in UTF-8.");
  }

  private static ApiProblem tooLarge() {
    return new ApiProblem(
        Reason.TOO_LARGE, "The body may have at most %d KiB.".formatted(MAX_BODY_BYTES / 1024));
  }
}
