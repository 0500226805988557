package io.upm.cli.hubclient;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.cli.support.PrivateFiles;
import io.upm.cli.support.UserTerminal;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The file with the user's API token for each hub. Only the user can read it. */
public final class StoredLogins {
  private static final JsonMapper JSON =
      JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  /**
   * The login to one hub.
   *
   * @param tokenId null if the tool didn't create the token, and so doesn't revoke it
   * @param ca certificates in PEM format, or null to trust Java's CAs
   */
  public record Login(
      String url, String user, String token, @Nullable String tokenId, @Nullable String ca) {
    public Login {
      Objects.requireNonNull(url);
      Objects.requireNonNull(user);
      Objects.requireNonNull(token);
    }

    @Override
    public String toString() {
      return user + " at " + url;
    }
  }

  /** The file's content. The first login is the most recent one, and the default. */
  record Content(List<Login> hubs) {
    Content {
      hubs = List.copyOf(hubs);
    }
  }

  private final Path file;

  public StoredLogins(UserTerminal terminal) {
    // The XDG specification says to ignore a relative path.
    this.file =
        terminal
            .variable("XDG_CONFIG_HOME")
            .map(Path::of)
            .filter(Path::isAbsolute)
            .orElseGet(() ->
                Path.of(
                    terminal.variable("HOME").orElseGet(() -> System.getProperty("user.home")),
                    ".config"))
            .resolve("upm/hubs.json");
  }

  public Path file() {
    return file;
  }

  public Optional<Login> mostRecent() {
    return read().stream().findFirst();
  }

  /** Returns the login for exactly this scheme, host and port. */
  public Optional<Login> find(URI hub) {
    return read().stream().filter(login -> login.url().equals(hub.toString())).findFirst();
  }

  public void save(Login login) {
    replace(login.url(), List.of(login));
  }

  public void remove(Login login) {
    replace(login.url(), List.of());
  }

  private List<Login> read() {
    if (!Files.exists(file)) {
      return List.of();
    }
    try {
      if (PrivateFiles.isOpenToOthers(file)) {
        throw new CliException(
            ExitCodes.USAGE,
            "%1$s has API tokens, but other users have access to it. Run: chmod 600 %1$s"
                .formatted(file));
      }
      Content content = JSON.readValue(file.toFile(), Content.class);
      return content == null ? List.of() : content.hubs();
    } catch (IOException e) {
      // The parser's message may quote a token.
      throw new CliException(
          ExitCodes.USAGE,
          "%s is damaged or not readable. Delete it, and run: upm hub login URL".formatted(file));
    }
  }

  /** The lock keeps concurrent logins from losing each other; the rename keeps the file whole. */
  private void replace(String url, List<Login> replacement) {
    Path folder = file.toAbsolutePath().resolve("..").normalize();
    try {
      Files.createDirectories(folder, PrivateFiles.withMode(folder, "rwx------"));
      try (var lock =
          FileChannel.open(
              folder.resolve("hubs.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
        lock.lock();
        var logins = new ArrayList<>(replacement);
        read().stream().filter(login -> !login.url().equals(url)).forEach(logins::add);
        // A temporary file has the mode 600 from its creation.
        Path next = Files.createTempFile(folder, "hubs", ".tmp");
        try {
          Files.writeString(
              next,
              JSON.valueToTree(new Content(logins)).toPrettyString() + "\n",
              StandardOpenOption.SYNC);
          Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } finally {
          Files.deleteIfExists(next);
        }
      }
    } catch (IOException e) {
      throw new CliException(
          ExitCodes.FAILURE,
          "%s can't be written (%s). Set XDG_CONFIG_HOME to a folder that you may write to."
              .formatted(file, e.getMessage()));
    }
  }
}
