package io.upm.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.instance.Instance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateRenewalTest {
  private Instant now = Instant.EPOCH;
  private Optional<String> answer = Optional.empty();
  private int loads;
  private final CertificateRenewal renewal =
      new CertificateRenewal(
          () -> now,
          Duration.ofMinutes(1),
          (instance, files) -> {
            loads++;
            return answer;
          });

  @Test
  void filesAreLoadedOnceAndRefusedOnesAfterAPause(@TempDir Path secret) throws IOException {
    Instance instance = KitInstances.with(64, Map.of("certificate", secret));
    assertThat(renewal.refresh(instance)).isEmpty();
    assertThat(loads).as("without files").isZero();

    write(secret, 1);
    renewal.refresh(instance);
    renewal.refresh(instance);
    assertThat(loads).isOne();

    answer = Optional.of("no key");
    write(secret, 2);
    assertThat(renewal.refresh(instance)).contains("no key");
    assertThat(renewal.refresh(instance)).contains("no key");
    assertThat(loads).isEqualTo(2);
    now = now.plusSeconds(60);
    renewal.refresh(instance);
    assertThat(loads).isEqualTo(3);

    answer = Optional.empty();
    write(secret, 3);
    assertThat(renewal.refresh(instance)).isEmpty();
    renewal.forget();
    renewal.refresh(instance);
    assertThat(loads).isEqualTo(5);
  }

  private static void write(Path secret, long second) throws IOException {
    Files.writeString(secret.resolve("tls.key"), "key");
    Path chain = Files.writeString(secret.resolve("tls.crt"), "chain");
    Files.setLastModifiedTime(chain, FileTime.from(Instant.ofEpochSecond(second)));
  }
}
