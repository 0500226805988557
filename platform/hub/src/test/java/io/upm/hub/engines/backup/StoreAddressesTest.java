package io.upm.hub.engines.backup;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.api.http.HttpProxy;
import io.upm.api.http.ProxyRules;
import io.upm.hub.api.OutboundAddresses.Resolver;
import io.upm.operations.bucket.BucketReader;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** These tests have no HTTP client, and ask no DNS server. */
class StoreAddressesTest {
  private static final URI BUCKET =
      URI.create(BucketReader.bucketUrl("https://{bucket}.test", "store", "any"));
  private static final InetAddress ALLOWED = InetAddress.ofLiteral("192.0.2.1");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "169.254.169.254",
        "::ffff:169.254.169.254",
        "fd00:ec2::254",
        "100.100.100.200",
        "127.0.0.1",
        "::1",
        "0.0.0.0"
      })
  void refusesAnEndpointOrAProxyWithOneSuchAddress(String address) {
    InetAddress[] answer = {ALLOWED, InetAddress.ofLiteral(address)};

    assertThatThrownBy(() -> admit(knowing("store.test", answer), Optional.empty()))
        .hasMessageContaining("store.test is a loopback, link-local");
    assertThatThrownBy(() -> admit(knowing("store.test", answer), Optional.of("own.test")))
        .hasMessageContaining("store.test is a loopback, link-local");
    assertThatThrownBy(() -> admit(knowing("proxy.test", answer), Optional.of("proxy.test")))
        .hasMessageContaining("proxy.test is a loopback, link-local");
    admit(knowing("own.test", answer), Optional.of("own.test"));
  }

  @Test
  void leavesAnUnknownNameOnlyToAProxy() {
    Resolver resolver = knowing("proxy.test", ALLOWED);

    admit(resolver, Optional.of("proxy.test"));
    assertThatThrownBy(() -> admit(resolver, Optional.empty()))
        .hasMessageContaining("store.test can't be resolved");
  }

  @Test
  void refusesAnAnswerThatChangesBeforeItIsPinned() {
    var answers = List.of(ALLOWED, InetAddress.getLoopbackAddress()).iterator();

    assertThatThrownBy(() -> admit(_ -> new InetAddress[] {answers.next()}, Optional.empty()))
        .hasMessageContaining("is a loopback");
  }

  private static Resolver knowing(String name, InetAddress... addresses) {
    return host -> {
      if (!host.equals(name)) {
        throw new UnknownHostException(host);
      }
      return addresses;
    };
  }

  private static void admit(Resolver resolver, Optional<String> proxy) {
    try (var addresses = new StoreAddresses(resolver, /* allowsLoopback= */ false)) {
      new HubBucketLimits(
              addresses, ProxyRules.from(Map.of("HTTPS_PROXY", "own.test")), Duration.ofMinutes(1))
          .admitRequest(BUCKET, proxy.map(host -> HttpProxy.parse("proxy", host)));
    }
  }
}
