package io.upm.agent.account;

import io.upm.agent.state.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Stores the passwords that the engine accepts in a file that only the engine's user can read. The
 * file is on the data volume, like the accounts: the Secret may change while no agent runs, and the
 * old password is needed to log in and set the new one. Thread-safe.
 */
public final class PasswordStore {
  private final Path file;
  private volatile KnownPasswords known = KnownPasswords.NONE;

  public PasswordStore(Path file) {
    this.file = file;
  }

  /** Loads the passwords that a previous agent stored. */
  public void recover() throws IOException {
    if (Files.exists(file)) {
      known = KnownPasswords.parse(Files.readString(file));
    }
  }

  KnownPasswords known() {
    return known;
  }

  void write(KnownPasswords next) throws IOException {
    DurableFile.write(file, next.text().getBytes(StandardCharsets.UTF_8), DurableFile.PRIVATE);
    known = next;
  }
}
