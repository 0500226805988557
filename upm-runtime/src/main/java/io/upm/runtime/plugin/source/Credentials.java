package io.upm.runtime.plugin.source;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;

/**
 * The credentials for a host, from a Docker configuration file.
 *
 * @param basic value of an {@code Authorization} header; empty if the file has none for the host
 */
public record Credentials(Optional<String> basic) {
  static final Credentials NONE = new Credentials(Optional.empty());

  /**
   * Finds the most specific entry for a host or a repository.
   *
   * @param where such as {@code ghcr.io} or {@code ghcr.io/acme/mysql}
   * @throws IllegalArgumentException if the text is not a Docker configuration file
   */
  public static Credentials find(String dockerConfig, String where) {
    JsonNode auths;
    try {
      auths = new JsonMapper().readTree(dockerConfig).path("auths");
    } catch (JsonProcessingException e) {
      // The parser's message is omitted, because it quotes the text.
      throw new IllegalArgumentException("is not JSON");
    }
    RegistryName requested = RegistryName.of(where);
    return auths.properties().stream()
        .filter(entry -> basic(entry.getValue()).isPresent())
        .filter(entry -> RegistryName.of(entry.getKey()).covers(requested))
        .max(
            Map.Entry.comparingByKey(
                Comparator.comparing(RegistryName::of, RegistryName.SPECIFICITY)))
        .map(entry -> new Credentials(basic(entry.getValue())))
        .orElse(NONE);
  }

  private static Optional<String> basic(JsonNode entry) {
    if (entry.hasNonNull("auth")) {
      return Optional.of("Basic " + entry.path("auth").asText().strip());
    }
    if (entry.hasNonNull("username")) {
      String pair = entry.path("username").asText() + ":" + entry.path("password").asText();
      byte[] bytes = pair.getBytes(StandardCharsets.UTF_8);
      return Optional.of("Basic " + Base64.getEncoder().encodeToString(bytes));
    }
    return Optional.empty();
  }

  /** The generated method would reveal the password. */
  @Override
  public String toString() {
    return basic.isPresent() ? "Credentials[given]" : "Credentials[none]";
  }
}
