package io.upm.plugin.kafka;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.EnginePlugin;
import io.upm.testkit.PackageContract;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the contract tests that need the plugin's zip. */
@Tag("quick")
class KafkaPackageIT implements PackageContract {
  @Override
  public EnginePlugin plugin() {
    return new KafkaPlugin();
  }

  @Override
  public List<String> documentedManifests() {
    return List.of(KafkaContractTest.MANIFEST);
  }

  @Test
  void theBundledKafkaClientCannotReachTheHostsLog() throws IOException {
    var silenced = new ArrayList<String>();
    try (var zip = new ZipFile(System.getProperty(ZIP));
        var jar =
            new ZipInputStream(
                zip.getInputStream(zip.getEntry("lib/kafka-clients-protocol.jar")))) {
      for (var entry = jar.getNextEntry(); entry != null; entry = jar.getNextEntry()) {
        String content = new String(jar.readAllBytes(), ISO_8859_1);
        assertThat(content.contains("org/slf4j/LoggerFactory")).as(entry.getName()).isFalse();
        if (content.contains("SilentLoggers")) {
          silenced.add(entry.getName());
        }
      }
    }
    assertThat(silenced).contains("org/apache/kafka/common/config/AbstractConfig.class");
  }
}
