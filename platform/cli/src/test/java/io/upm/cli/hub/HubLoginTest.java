package io.upm.cli.hub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Secret;
import io.upm.cli.hubclient.HubAddress;
import io.upm.cli.support.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parts of {@code upm hub open} that need no cluster. */
class HubLoginTest {
  private static final Instant NOW = Instant.parse("2026-03-01T10:00:00.250Z");

  @Test
  void theSecretHasTheTokensDigest() {
    Secret secret = new OneTimeLogin("abc", NOW).secret("upm-system");

    assertThat(secret.getData()).containsOnlyKeys("sha256", "expires");
    assertThat(value(secret, "sha256"))
        .isEqualTo("ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad");
  }

  @Test
  void eachLoginHasANewTokenForFifteenMinutes() {
    var login = OneTimeLogin.create(NOW);

    assertThat(login.link("https://h"))
        .matches("https://h/login#token=[0-9a-f]{64}")
        .isNotEqualTo(OneTimeLogin.create(NOW).link("https://h"));
    assertThat(value(login.secret("n"), "expires")).isEqualTo("2026-03-01T10:15:00Z");
  }

  @ParameterizedTest
  @CsvSource({
    "https://upm.example.com/, https://upm.example.com",
    "' HTTP://Upm.Example.com:8080 ', http://upm.example.com:8080",
    "upm.example.com, https://upm.example.com",
    "localhost:8080, http://localhost:8080",
    "[::1]:80, http://[::1]:80"
  })
  void readsAddressesAsPeopleTypeThem(String text, String expected) {
    assertThat(HubAddress.parse("--address", text)).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "ftp://h", "https://h/upm", "https://a@h", "https://h?x", "a b"})
  void refusesOtherAddresses(String text) {
    assertThatThrownBy(() -> HubAddress.parse("--address", text))
        .isInstanceOf(CliException.class)
        .hasMessageContainingAll("--address", "without a path", '"' + text + '"');
  }

  @Test
  void thereIsABrowserOnlyOnADesktop() {
    assertThat(DesktopBrowser.of("Linux", Map.of("DISPLAY", ""))).isEmpty();
    assertThat(DesktopBrowser.of("Linux", Map.of("WAYLAND_DISPLAY", "wayland-0")))
        .contains(new DesktopBrowser("xdg-open"));
    assertThat(DesktopBrowser.of("Mac OS X", Map.of())).contains(new DesktopBrowser("open"));
  }

  @Test
  @Timeout(60)
  void theBrowserGetsAPrivateFileInsteadOfTheToken(@TempDir Path folder) throws Exception {
    Path pipe = folder.resolve("arguments");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();

    new DesktopBrowser(script(folder, "echo \"$@\" >" + pipe)).open("https://h/login#token=abc");

    Path page = Path.of(Files.readAllLines(pipe).getFirst());
    try {
      assertThat(page).content(UTF_8).contains("url=https://h/login#token=abc");
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(page)))
          .isEqualTo("rw-------");
    } finally {
      Files.delete(page);
    }
  }

  private static String script(Path folder, String command) throws IOException {
    Path script = Files.writeString(folder.resolve("browser"), "#!/bin/sh\n" + command + "\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    return script.toString();
  }

  static String value(Secret secret, String key) {
    return new String(Base64.getDecoder().decode(secret.getData().getOrDefault(key, "")), UTF_8);
  }
}
