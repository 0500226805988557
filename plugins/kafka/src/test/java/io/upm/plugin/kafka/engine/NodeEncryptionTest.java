package io.upm.plugin.kafka.engine;

import static io.upm.plugin.kafka.client.NodeProtocol.PLAINTEXT;
import static io.upm.plugin.kafka.client.NodeProtocol.TLS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.plugin.kafka.client.NodeProtocol;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeEncryptionTest {
  private static final PeerProtocols SILENT = new PeerProtocols(List.of(), List.of("kf-1"));

  @Test
  void aNodeJoinsTheMajorityOfTheRunningNodes() {
    assertThat(node("combined").choose(PLAINTEXT, TLS, running(PLAINTEXT))).isEqualTo(PLAINTEXT);
    assertThat(node("combined").choose(PLAINTEXT, PLAINTEXT, running(TLS, PLAINTEXT, TLS)))
        .isEqualTo(TLS);
    assertThat(node("combined").choose(TLS, PLAINTEXT, running(PLAINTEXT, TLS))).isEqualTo(TLS);
  }

  @Test
  void aNodeSwitchesOnlyIfNoOtherIsRunning() {
    assertThat(node("combined").choose(PLAINTEXT, TLS, PeerProtocols.NONE)).isEqualTo(TLS);
    assertThatThrownBy(() -> node("combined").choose(PLAINTEXT, TLS, SILENT))
        .hasMessageContaining("an answer from kf-1");
    assertThat(node("combined").choose(PLAINTEXT, PLAINTEXT, SILENT)).isEqualTo(PLAINTEXT);
  }

  @Test
  void aBrokerNeverSwitchesBeforeItsControllers() {
    assertThatThrownBy(() -> node("broker").choose(PLAINTEXT, TLS, PeerProtocols.NONE))
        .hasMessageContaining("an answer from a controller");
    assertThat(node("broker").choose(PLAINTEXT, TLS, running(TLS))).isEqualTo(TLS);
  }

  private static PeerProtocols running(NodeProtocol... answers) {
    return new PeerProtocols(List.of(answers), List.of());
  }

  private static NodeEncryption node(String mode) {
    Path unused = Path.of("/unused");
    return new NodeEncryption(
        new Instance(
            new Instance.Identity("shop", "kf", "kf-0", 0, "host"),
            EngineVersion.parse("4.4.0"),
            mode,
            Limits.NONE,
            new Layout(unused, unused, unused, Map.of()),
            Map.of(),
            Map.of(),
            List.of()));
  }
}
