package io.upm.plugin.kafka.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.kafka.config.SuperuserLimits;
import java.net.InetAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.Map;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.PlaintextAuthenticationContext;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the embedded class, which is not on the class path. */
class ClientPrincipalsTest {
  @ParameterizedTest
  @CsvSource({
    "CLIENT,  192.0.2.127,   true",
    "CLIENT,  192.0.2.128,   false",
    "CLIENT,  2001:db8::1,   true",
    "CLIENT,  2001:db9::1,   false",
    "CLIENT,  127.0.0.1,     true",
    "OUTSIDE, 192.0.2.1,     false"
  })
  void theSuperuserKeepsItsPrincipalOnlyWhereItIsAllowed(
      String listener, String client, boolean allowed) throws Exception {
    var limits = new SuperuserLimits(false, "192.0.2.0/25, 2001:db8::/32");
    URL[] embedded = {NodeStart.class.getResource("/embedded/")};
    try (var loader = new URLClassLoader(embedded, getClass().getClassLoader())) {
      Object builder =
          loader
              .loadClass("io.upm.plugin.kafka.embedded.ClientPrincipals")
              .getConstructor()
              .newInstance();
      ((Configurable) builder)
          .configure(
              Map.of(
                  "upm.superuser.name", KafkaPrincipal.ANONYMOUS.getName(),
                  "upm.superuser.outside", String.valueOf(limits.outside()),
                  "upm.superuser.networks", String.join(",", limits.cidrs())));

      KafkaPrincipal principal =
          ((KafkaPrincipalBuilder) builder)
              .build(new PlaintextAuthenticationContext(InetAddress.ofLiteral(client), listener));

      assertThat(principal.getPrincipalType().equals(KafkaPrincipal.USER_TYPE)).isEqualTo(allowed);
    }
  }
}
