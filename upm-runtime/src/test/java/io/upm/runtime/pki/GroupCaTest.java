package io.upm.runtime.pki;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.engine.SetGroup;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Test;

class GroupCaTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private final Map<String, String> root = GroupCa.newRoot(NOW);

  private GroupCa afterDays(int days) {
    return new GroupCa(root, InstantSource.fixed(NOW.plus(Duration.ofDays(days))));
  }

  @Test
  void certificateIsRenewedAfterSixtyDaysAndWhenTheCaChanges() {
    Map<String, String> issued = afterDays(0).issue(SetGroup.Role.MEMBER, List.of("db"));
    assertThat(afterDays(59).isCurrent(issued)).isTrue();
    assertThat(afterDays(60).isCurrent(issued)).isFalse();
    assertThat(new GroupCa(GroupCa.newRoot(NOW), InstantSource.fixed(NOW)).isCurrent(issued))
        .isFalse();
    assertThat(issued.get(SetGroup.OPERATOR)).matches("\\w{64}(,\\S+){3}");
  }

  @Test
  void clientCanActNeitherAsAMemberNorAsTheOperator() throws Exception {
    Map<String, String> issued = afterDays(0).issue(SetGroup.Role.CLIENT, List.of("console"));
    assertThat(issued).containsOnlyKeys("ca.crt", "tls.crt", "tls.key", SetGroup.CLIENT_TOKEN);
    assertThat(Pem.certificate(issued.getOrDefault("tls.crt", "")).getExtendedKeyUsage())
        .containsExactly(KeyPurposeId.id_kp_serverAuth.getId());
  }
}
