package io.upm.link.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LinkConfigurationTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://upm.example.com      | ''                     | true
          https://upm.example.com      | *                      | false
          https://upm.example.com      | a.test, .EXAMPLE.com   | false
          https://upm.example.com      | *.example.com          | false
          https://upm.example.com      | ample.com              | true
          https://upm.example.com      | example.com:443        | false
          https://upm.example.com:8443 | example.com:443        | true
          https://upm.example.com      | 10.0.0.0/8,x/y         | true
          https://10.1.2.3             | 10.0.0.0/8             | false
          https://10.1.2.3             | 10.0.0.0/16,fd00::/8   | true
          https://[fd00::1]            | fd00::/8               | false
          http://127.0.0.1:8080        | ''                     | false
          """)
  void usesTheProxyUnlessNoProxyCoversTheHub(URI hub, String noProxy, boolean proxied) {
    var environment = Map.of("https_proxy", " proxy.test:3128 ", "NO_PROXY", noProxy);

    assertThat(ProxyRules.proxyFor(hub, environment).map(URI::getHost).orElse(""))
        .isEqualTo(proxied ? "proxy.test" : "");
  }

  @Test
  void refusesAnotherSortOfProxyWithoutShowingItsPassword() {
    var environment = Map.of("HTTPS_PROXY", "socks5://me:hunter2@proxy.test");

    assertThatIllegalArgumentException()
        .isThrownBy(() -> ProxyRules.proxyFor(URI.create("https://hub.test"), environment))
        .withMessageContaining("HTTPS_PROXY")
        .withMessageNotContaining("hunter2");
  }

  @ParameterizedTest
  @CsvSource({
    "HTTPS://Upm.Example.com/, https://upm.example.com",
    "http://localhost:8480, http://localhost:8480",
    "http://[::1]:8480, http://[::1]:8480"
  })
  void readsTheUrlOfTheHub(String typed, URI origin) {
    assertThat(HubEndpoint.parseOrigin(typed)).isEqualTo(origin);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "upm.example.com",
        "http://upm.example.com",
        "http://127.0.0.1.example.com",
        "https://upm.example.com/api",
        "https://me:hunter2@upm.example.com",
        "https://a b"
      })
  void refusesAUrlWithoutTlsOrWithMoreThanAHost(String typed) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> HubEndpoint.parseOrigin(typed))
        .withMessageContaining("https URL")
        .withMessageNotContaining("hunter2");
  }

  @Test
  void anAttemptThatIsLostLeavesTimeToReturnWithinTenSeconds() {
    LinkTimings timings = LinkTimings.DEFAULT;

    assertThat(IntStream.of(0, 1, 5, 64, Integer.MAX_VALUE).mapToObj(timings::afterFailures))
        .allMatch(Duration::isPositive)
        .allMatch(pause -> pause.plus(timings.connectTimeout()).toMillis() <= 7000);
  }

  @Test
  void aStickyLoadBalancerSeesFewConnections() {
    LinkTimings timings = LinkTimings.DEFAULT;
    Duration of200 =
        IntStream.range(0, 200)
            .mapToObj(timings::afterSearches)
            .reduce(Duration.ZERO, Duration::plus);

    assertThat(of200).isGreaterThan(Duration.ofMinutes(45));
  }
}
