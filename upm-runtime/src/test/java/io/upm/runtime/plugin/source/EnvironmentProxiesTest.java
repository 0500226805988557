package io.upm.runtime.plugin.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EnvironmentProxiesTest {
  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "HTTPS_PROXY", "http://proxy.test:3128",
          "http_proxy", "plain.test",
          "NO_PROXY", "10.0.0.0/8, .svc,acme.io:443  *.corp.test");

  private static Proxy of(String uri) {
    return EnvironmentProxies.of(ENVIRONMENT).select(URI.create(uri)).getFirst();
  }

  @Test
  void eachSchemeHasItsOwn() {
    assertThat(((InetSocketAddress) of("https://ghcr.io/v2/").address()).getPort()).isEqualTo(3128);
    assertThat(((InetSocketAddress) of("http://ghcr.io/v2/").address()).getHostString())
        .isEqualTo("plain.test");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://10.1.2.3:5000/v2/",
        "https://registry.tools.svc/v2/",
        "https://acme.io/v2/",
        "https://r.acme.io/v2/",
        "https://r.corp.test/a.zip",
        "https://localhost:8443/a.zip"
      })
  void exceptedHostsAreAskedDirectly(String uri) {
    assertThat(of(uri)).isEqualTo(Proxy.NO_PROXY);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "https://11.1.2.3/v2/",
        "https://acme.io:8443/v2/",
        "https://notacme.io/",
        "https://svc/"
      })
  void othersAreNot(String uri) {
    assertThat(of(uri).type()).isEqualTo(Proxy.Type.HTTP);
  }

  @Test
  void withoutVariablesJavasOwnSettingsCount() {
    assertThat(EnvironmentProxies.of(Map.of("HTTPS_PROXY", "")))
        .isSameAs(ProxySelector.getDefault());
  }
}
