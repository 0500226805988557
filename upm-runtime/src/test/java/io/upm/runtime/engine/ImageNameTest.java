package io.upm.runtime.engine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageNameTest {
  @ParameterizedTest
  @CsvSource({
    "toy:1.2, docker.io/library/toy:1.2",
    "toy, docker.io/library/toy",
    "toy@sha256:ab, docker.io/library/toy@sha256:ab",
    "acme/toy:1.2, docker.io/acme/toy:1.2",
    "docker.io/acme/toy:1.2, docker.io/acme/toy:1.2",
    "ghcr.io/toy:1.2, ghcr.io/toy:1.2",
    "registry:5000/toy, registry:5000/toy",
    "localhost/toy, localhost/toy",
    "'', ''"
  })
  void saysTheRegistry(String image, String inFull) {
    assertThat(ImageName.fullyQualified(image)).isEqualTo(inFull);
  }
}
