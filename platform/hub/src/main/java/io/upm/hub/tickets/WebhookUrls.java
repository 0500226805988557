package io.upm.hub.tickets;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.api.OutboundAddresses;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;

/** Decides where webhooks may post. It resolves no names, and opens no connection. */
final class WebhookUrls {
  private static final int MAX_LENGTH = 2000;
  private static final int MAX_HOST_LENGTH = 253;
  private static final int MAX_PORT = 65_535;

  private WebhookUrls() {}

  /** The refusal doesn't quote the URL, because its path may be a secret. */
  static URI parse(String text) {
    URI url;
    try {
      url = new URI(text.replaceAll("^[\"'<]|[\"'>]$", ""));
    } catch (URISyntaxException e) {
      throw notHttp();
    }
    if (text.length() > MAX_LENGTH
        || !String.valueOf(url.getScheme()).matches("(?i)https?")
        || url.getHost() == null
        || url.getHost().length() > MAX_HOST_LENGTH
        || url.getPort() > MAX_PORT
        || url.getUserInfo() != null) {
      throw notHttp();
    }
    if (literalOf(url.getHost()).filter(OutboundAddresses::isRefused).isPresent()) {
      throw ApiProblem.invalid("url", describeRefusal(url.getHost()));
    }
    return url;
  }

  static String originOf(URI url) {
    return (url.getScheme() + "://" + url.getRawAuthority()).toLowerCase(Locale.ROOT);
  }

  static String describeRefusal(String host) {
    return "%s is a link-local, multicast or metadata address, to which the hub posts nothing. Use another host."
        .formatted(host);
  }

  private static Optional<InetAddress> literalOf(String host) {
    try {
      return Optional.of(InetAddress.ofLiteral(host));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static ApiProblem notHttp() {
    return ApiProblem.invalid(
        "url",
        "Use an http:// or https:// URL of at most %d characters, without a user name or password."
            .formatted(MAX_LENGTH));
  }
}
