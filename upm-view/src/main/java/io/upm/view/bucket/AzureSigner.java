package io.upm.view.bucket;

import io.upm.view.ViewException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs requests without a body for Azure Blob Storage (REST API, "Authorize with Shared Key"). */
public record AzureSigner(String account, String key) {
  static final String VERSION = "2021-12-02";
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);
  private static final int STANDARD_HEADERS = 11;

  public Map<String, String> headers(String method, URI uri, Instant now) {
    return headers(method, uri, Optional.empty(), now);
  }

  /** Signs a request that may have the header Range, which is the last of the standard ones. */
  Map<String, String> headers(String method, URI uri, Optional<String> range, Instant now) {
    String date = DATE.format(now);
    String parameters =
        Stream.ofNullable(uri.getRawQuery())
            .flatMap(query -> Stream.of(query.split("&", -1)))
            .sorted()
            .map(pair ->
                "\n" + URLDecoder.decode(pair.replaceFirst("=", ":"), StandardCharsets.UTF_8))
            .collect(Collectors.joining());
    String signed =
        method
            + "\n".repeat(STANDARD_HEADERS)
            + range.orElse("")
            + "\n"
            + "x-ms-date:%s\nx-ms-version:%s\n/%s%s%s"
                .formatted(date, VERSION, account, uri.getRawPath(), parameters);
    return Map.of(
        "x-ms-date",
        date,
        "x-ms-version",
        VERSION,
        "Authorization",
        "SharedKey %s:%s".formatted(account, sign(signed)));
  }

  private String sign(String text) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(Base64.getDecoder().decode(key), mac.getAlgorithm()));
      return Base64.getEncoder().encodeToString(mac.doFinal(text.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new ViewException(
          ViewException.Kind.REFUSED,
          "the secretKey of the store's Secret must be the storage account's key, in base64 as Azure shows it");
    }
  }

  @Override
  public String toString() {
    return account;
  }
}
