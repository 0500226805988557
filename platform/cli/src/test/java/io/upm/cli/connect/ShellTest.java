package io.upm.cli.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.instance.ClientShell;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShellTest {
  private static final String NASTY = "it's \"$(touch x)\" `y` \\n %s é\n";

  @Test
  void filesArePrivateAndExactAndAreDeletedAfterwards(@TempDir Path run) throws Exception {
    Path directory = run.resolve("connect-1");
    var scripts = new ShellScripts(directory);
    var shell =
        ClientShell.of(
            "cat login; printf '%s|%s' \"$NAME\" \"$1\"; exit 7",
            Map.of("NAME", "a 'b'"), Map.of("login", NASTY));

    Process prepare = new ProcessBuilder("sh", "-s").start();
    try (var input = prepare.getOutputStream()) {
      input.write(scripts.prepare(shell, Optional.empty()).getBytes(StandardCharsets.UTF_8));
    }
    assertThat(prepare.waitFor()).isZero();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(directory)))
        .isEqualTo("rwx------");

    Process client = new ProcessBuilder(scripts.command(List.of("$HOME *"))).start();
    assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .isEqualTo(NASTY + "a 'b'|$HOME *");
    assertThat(client.waitFor()).isEqualTo(7);
    assertThat(directory).doesNotExist();
  }

  @Test
  void aPasswordPromptIsAnsweredOnceAndHidden() throws IOException {
    var shown = new ByteArrayOutputStream();
    var answers = new AtomicInteger();
    try (var prompt = new PasswordPrompt("password: ", answers::incrementAndGet, shown)) {
      for (String chunk : List.of("Your pass", "word: ", "secret\r\ndb> ", "password: ")) {
        prompt.write(chunk.getBytes(StandardCharsets.UTF_8));
      }
    }

    assertThat(answers).hasValue(1);
    assertThat(shown.toString(StandardCharsets.UTF_8)).isEqualTo("db> password: ");
  }

  @Test
  void theErrorOfAClientThatNeverAsksIsShown() throws IOException {
    var shown = new ByteArrayOutputStream();
    try (var prompt = new PasswordPrompt("password: ", () -> {}, shown)) {
      prompt.write("not found\n".getBytes(StandardCharsets.UTF_8));
    }

    assertThat(shown.toString(StandardCharsets.UTF_8)).isEqualTo("not found\n");
  }

  @Test
  void aLocalPortReplacesOnlyTheAddressOfTheUri() {
    var secret = Map.of("uri", "toy://app:p%40ss@db.shop.svc:1/app?tls=on");

    assertThat(Destination.uriOf(secret, Optional.of("127.0.0.1:9")))
        .isEqualTo("toy://app:p%40ss@127.0.0.1:9/app?tls=on");
    assertThat(Destination.uriOf(Map.of("host", "db", "port", "1"), Optional.empty()))
        .isEqualTo("db:1");
  }
}
