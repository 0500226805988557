package io.upm.plugin.kit.importing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import org.junit.jupiter.api.Test;

class PublicRootsTest {
  private static final String TRUST_STORE = "javax.net.ssl.trustStore";

  @Test
  void hasThePublicCasWithTheAgentsOptions() throws CertificateException {
    String before = System.setProperty(TRUST_STORE, "NONE");
    try {
      var pem = new ByteArrayInputStream(PublicRoots.pem().getBytes(StandardCharsets.US_ASCII));

      assertThat(CertificateFactory.getInstance("X.509").generateCertificates(pem))
          .anyMatch(root -> root.toString().contains("CN=ISRG Root X1"));
    } finally {
      if (before == null) {
        System.clearProperty(TRUST_STORE);
      } else {
        System.setProperty(TRUST_STORE, before);
      }
    }
  }
}
