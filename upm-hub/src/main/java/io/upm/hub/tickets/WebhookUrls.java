package io.upm.hub.tickets;

import io.upm.hub.api.ApiProblem;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Decides where webhooks may post. It resolves no names, and opens no connection. */
final class WebhookUrls {
  private static final int MAX_LENGTH = 2000;
  private static final int MAX_HOST_LENGTH = 253;
  private static final int MAX_PORT = 65_535;

  /** The metadata services of clouds that are outside of the link-local ranges. */
  private static final Set<InetAddress> METADATA_SERVICES =
      Set.of(InetAddress.ofLiteral("fd00:ec2::254"), InetAddress.ofLiteral("100.100.100.200"));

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
    if (literalOf(url.getHost()).filter(WebhookUrls::isRefused).isPresent()) {
      throw ApiProblem.invalid("url", describeRefusal(url.getHost()));
    }
    return url;
  }

  static String originOf(URI url) {
    return (url.getScheme() + "://" + url.getRawAuthority()).toLowerCase(Locale.ROOT);
  }

  /** A link-local address can reach the node's cloud credentials. */
  static boolean isRefused(InetAddress address) {
    return address.isLinkLocalAddress()
        || address.isAnyLocalAddress()
        || address.isMulticastAddress()
        || METADATA_SERVICES.contains(address);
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
