package io.upm.hub.tickets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.hub.api.OutboundAddresses;
import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

/** These tests call pure functions with literal addresses, and open no connection. */
class WebhookUrlsTest {
  @Test
  void refusesLinkLocalAddressesInEveryNotation() {
    for (String host :
        List.of(
            "169.254.0.7",
            "2851995655",
            "[fe80::7]",
            "[::ffff:169.254.0.7]",
            "0.0.0.0",
            "224.0.0.7")) {
      assertThatThrownBy(() -> WebhookUrls.parse("http://%s/hook".formatted(host)))
          .as(host)
          .hasMessageContaining("link-local");
    }
    assertThat(OutboundAddresses.isRefused(InetAddress.ofLiteral("10.1.2.3"))).isFalse();
  }

  @Test
  void acceptsOnlyHttpAndNeverQuotesTheUrl() {
    assertThat(
            WebhookUrls.originOf(
                WebhookUrls.parse("\"HTTPS://Chat.example.com:8443/T0/s3cret?x=1\"")))
        .isEqualTo("https://chat.example.com:8443");
    for (String url :
        List.of(
            "file:///s3cret",
            "example.com/s3cret",
            "https://me:s3cret@example.com/",
            "https://example.com/s3cret path",
            "http://example.com:70000/s3cret")) {
      assertThatThrownBy(() -> WebhookUrls.parse(url))
          .hasMessageStartingWith("url: ")
          .hasMessageNotContaining("s3cret");
    }
  }

  /** The expected value is the output of {@code openssl dgst -sha256 -hmac}. */
  @Test
  void signsTheTimestampAndTheBody() {
    assertThat(WebhookSender.sign("0123456789abcdef", "1800000000", "{}"))
        .isEqualTo("sha256=1313ae9c874eb1a0868ad0b65f841c4243c23fdcfad69a3ada227726fad9960e");
  }
}
