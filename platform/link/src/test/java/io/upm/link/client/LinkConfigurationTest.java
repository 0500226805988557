package io.upm.link.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.URI;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LinkConfigurationTest {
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
