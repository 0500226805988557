package io.upm.cli.importing;

import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of {@code --from}. It has no side effects.
 *
 * @param scheme empty if the address has none
 * @param user empty if the address names none
 * @param port empty for the engine's usual port
 * @param database empty if the address names none
 */
record SourceAddress(String scheme, String user, String host, String port, String database) {
  private static final Pattern ADDRESS =
      Pattern.compile(
          "(?:(?<scheme>[A-Za-z][\\w+:]*)://)?(?:(?<user>[^:/]*)@)?(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5}))?(?:/(?<database>[^?]*))?");
  private static final Pattern WITH_PASSWORD =
      Pattern.compile("(?is)(?:[\\w+:]+://)?+[^@]*:.*@.*|.*password=.*");

  /**
   * Parses an address. The scheme is optional, because the UnitSet determines the engine.
   *
   * @throws CliException if it is invalid or has a password, which the message doesn't repeat
   */
  static SourceAddress parse(String text) {
    String address = text.strip();
    if (WITH_PASSWORD.matcher(address).matches()) {
      throw invalid(
          "the address must not contain a password, which other users of this machine could see. Type it at the prompt, or use --password-stdin");
    }
    if (address.contains("?")) {
      throw invalid(
          "the address must not have options after \"?\". Use --tls and --ca-file instead");
    }
    if (address.matches("(?i)file:.*|[./~].*|[^@]*\\.rdb")) {
      throw invalid("\"%s\" is a file. Use --file instead".formatted(address));
    }
    Matcher parts = ADDRESS.matcher(address);
    if (!parts.matches()) {
      throw invalid("\"%s\" is not an address such as USER@HOST:PORT/DATABASE".formatted(address));
    }
    String port = Objects.requireNonNullElse(parts.group("port"), "");
    if (!port.isEmpty() && (Integer.parseInt(port) < 1 || Integer.parseInt(port) > 65_535)) {
      throw invalid("port %s is not from 1 to 65535".formatted(port));
    }
    return new SourceAddress(
        Objects.requireNonNullElse(parts.group("scheme"), ""),
        decode(Objects.requireNonNullElse(parts.group("user"), "")),
        parts.group("host").replaceAll("[\\[\\]]", ""),
        port,
        decode(Objects.requireNonNullElse(parts.group("database"), "")));
  }

  private static String decode(String part) {
    try {
      return URLDecoder.decode(part.replace("+", "%2B"), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw invalid("\"%s\" has an invalid escape. Write a percent sign as %%25".formatted(part));
    }
  }

  private static CliException invalid(String reason) {
    return new CliException(ExitCodes.USAGE, "--from: " + reason + ".");
  }
}
