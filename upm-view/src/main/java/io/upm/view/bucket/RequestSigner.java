package io.upm.view.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Signs requests without a body to an S3 object store with AWS Signature Version 4. Has no side
 * effects.
 */
final class RequestSigner {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final String ALGORITHM = "AWS4-HMAC-SHA256";

  private final String accessKey;
  private final String secretKey;
  private final String sessionToken;

  /**
   * Creates a signer.
   *
   * @param sessionToken empty for long-term credentials
   */
  RequestSigner(String accessKey, String secretKey, String sessionToken) {
    this.accessKey = accessKey;
    this.secretKey = secretKey;
    this.sessionToken = sessionToken;
  }

  /**
   * Returns the headers to add to a request.
   *
   * @param uri its URL, without a default port, with a sorted query, and escaped by {@link #escape}
   */
  Map<String, String> headers(String method, URI uri, String region, Instant now) {
    String time = TIME.format(now);
    var headers =
        new TreeMap<>(
            Map.of(
                "host",
                uri.getRawAuthority(),
                "x-amz-content-sha256",
                sha256(""),
                "x-amz-date",
                time));
    if (!sessionToken.isEmpty()) {
      headers.put("x-amz-security-token", sessionToken);
    }
    String signedHeaders = String.join(";", headers.keySet());
    String canonicalRequest =
        String.join(
            "\n",
            method,
            uri.getRawPath(),
            Objects.requireNonNullElse(uri.getRawQuery(), ""),
            headers.entrySet().stream()
                .map(one -> one.getKey() + ":" + one.getValue() + "\n")
                .collect(Collectors.joining()),
            signedHeaders,
            sha256(""));
    List<String> scopeParts =
        List.of(time.substring(0, time.indexOf('T')), region, "s3", "aws4_request");
    String scope = String.join("/", scopeParts);
    byte[] key = ("AWS4" + secretKey).getBytes(UTF_8);
    for (String part : scopeParts) {
      key = hmac(key, part);
    }
    byte[] signature =
        hmac(key, String.join("\n", ALGORITHM, time, scope, sha256(canonicalRequest)));
    // The HTTP client adds this one.
    headers.remove("host");
    headers.put(
        "authorization",
        "%s Credential=%s/%s, SignedHeaders=%s, Signature=%s"
            .formatted(
                ALGORITHM, accessKey, scope, signedHeaders, HexFormat.of().formatHex(signature)));
    return headers;
  }

  /** Escapes all but the unreserved characters of RFC 3986. */
  static String escape(String text) {
    return URLEncoder.encode(text, UTF_8)
        .replace("+", "%20")
        .replace("*", "%2A")
        .replace("%7E", "~");
  }

  private static String sha256(String text) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private static byte[] hmac(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      return mac.doFinal(text.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
