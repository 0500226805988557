package io.upm.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.ProxySelector;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxyRulesTest {
  private static final URI SERVER = URI.create("https://upm.example.com");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          https://upm.example.com      | ''                    | tls.test:3128
          http://upm.example.com       | ''                    | plain.test:80
          https://upm.example.com      | *                     | direct
          https://UPM.Example.com      | a.test, .EXAMPLE.com  | direct
          https://upm.example.com      | a.test  *.example.com | direct
          https://example.com          | .example.com          | direct
          https://upm.example.com      | ample.com             | tls.test:3128
          https://upm.example.com      | example.com:443       | direct
          http://upm.example.com       | example.com:80        | direct
          https://upm.example.com:8443 | example.com:443       | tls.test:3128
          https://upm.example.com      | 10.0.0.0/8,x/y        | tls.test:3128
          https://10.1.2.3:5000        | 10.0.0.0/8            | direct
          https://10.1.2.3             | 10.0.0.0/16,fd00::/8  | tls.test:3128
          https://[fd00::1]            | fd00::/8              | direct
          https://[fd00::1]            | [fd00::1]:443         | direct
          https://localhost:8443       | ''                    | direct
          http://127.0.0.1:8080        | ''                    | direct
          http://[::1]:8080            | ''                    | direct
          """)
  void selectsBySchemeAndNoProxy(URI server, String noProxy, String expected) {
    var rules =
        ProxyRules.from(
            Map.of(
                "HTTPS_PROXY",
                "",
                "https_proxy",
                " tls.test:3128 ",
                "HTTP_PROXY",
                "http://plain.test",
                "NO_PROXY",
                noProxy));

    assertThat(rules.proxyFor(server).map(HttpProxy::toString).orElse("direct"))
        .isEqualTo(expected);
    assertThat(rules.select(server).getFirst().address() == null)
        .isEqualTo(expected.equals("direct"));
  }

  @Test
  void onlyProxiedRequestsGetTheLogin() {
    var rules =
        ProxyRules.from(Map.of("HTTPS_PROXY", "ann:p%40ss@proxy.test", "NO_PROXY", "a.test"));
    var headers = new HashMap<String, String>();

    rules.authorize(URI.create("https://a.test"), headers::put);
    assertThat(headers).isEmpty();
    rules.authorize(SERVER, headers::put);
    assertThat(headers).containsEntry("Proxy-Authorization", "Basic YW5uOnBAc3M=");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "socks5://me:hunter2@p.test",
        "https://me:hunter2@p.test",
        "me:hunter2@p.test:99999",
        "me:hunter2 @p.test"
      })
  void refusesOtherUrlsWithoutShowingThePassword(String url) {
    assertThatIllegalArgumentException()
        .isThrownBy(ProxyRules.from(Map.of("HTTPS_PROXY", url))::requireValid)
        .withMessageStartingWith("HTTPS_PROXY: ")
        .withMessageNotContaining("hunter2")
        .withNoCause();
  }

  @Test
  void withoutVariablesJavasOwnSettingsApply() {
    assertThat(ProxyRules.from(Map.of()).select(SERVER))
        .isEqualTo(ProxySelector.getDefault().select(SERVER));
  }
}
