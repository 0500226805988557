package io.upm.agent.account;

import io.upm.host.credential.SecretValues;
import io.upm.host.credential.UnreadableSecretException;
import io.upm.host.document.InstanceDocument;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Provides the passwords that the engine is known to accept, and falls back to the mounted Secret,
 * whose keys are user names. Nothing is cached.
 */
public final class SecretAccounts implements Accounts {
  private final Supplier<Optional<InstanceDocument>> document;
  private final PasswordStore store;

  public SecretAccounts(Supplier<Optional<InstanceDocument>> document, PasswordStore store) {
    this.document = document;
    this.store = store;
  }

  @Override
  public Optional<Password> password(String user) {
    String known = store.known().inForce().get(user);
    return known == null ? password(user, this::mounted) : inForce().password(user);
  }

  @Override
  public Optional<Password> desired(String user) {
    return password(user, this::mounted);
  }

  /** Returns, by user, the current passwords that differ from those in the Secret. */
  Map<String, Password> outdated() {
    var outdated = new TreeMap<String, Password>();
    for (String user : store.known().inForce().keySet()) {
      try {
        password(user)
            .filter(inForce -> desired(user).filter(other -> !other.equals(inForce)).isPresent())
            .ifPresent(inForce -> outdated.put(user, inForce));
      } catch (PluginException ignored) {
        // The attempt to apply the Secret reports that it can't be read.
      }
    }
    return outdated;
  }

  PasswordStore store() {
    return store;
  }

  /** Returns the Secret's values for these users in base64. Users without a value are omitted. */
  SortedMap<String, String> mounted(Set<String> users) {
    var values = new TreeMap<String, String>();
    for (String user : users) {
      mounted(user).ifPresent(value -> values.put(user, Base64.getEncoder().encodeToString(value)));
    }
    return values;
  }

  /** Decodes values in the format of {@link #mounted(Set)}. */
  Accounts of(Map<String, String> values) {
    return user ->
        password(
            user, name -> Optional.ofNullable(values.get(name)).map(Base64.getDecoder()::decode));
  }

  private Accounts inForce() {
    return of(store.known().inForce());
  }

  private Optional<Password> password(String user, Function<String, Optional<byte[]>> values) {
    Optional<byte[]> value = values.apply(user);
    String cipher = document.get().map(InstanceDocument::cipherPath).orElse("");
    try {
      return value.map(bytes -> SecretValues.decode(bytes, key(cipher)));
    } catch (UnreadableSecretException e) {
      throw PluginException.user("password of %s: %s".formatted(user, e.getMessage()), e);
    }
  }

  private Optional<byte[]> mounted(String user) {
    if (user.isEmpty() || user.startsWith(".") || user.contains("/")) {
      throw PluginException.user("\"%s\" is not a valid Secret key".formatted(user));
    }
    String directory = document.get().map(InstanceDocument::secretPath).orElse("");
    return directory.isEmpty() ? Optional.empty() : content(Path.of(directory, user));
  }

  private static Optional<byte[]> key(String path) {
    if (path.isEmpty()) {
      return Optional.empty();
    }
    Optional<byte[]> key = content(Path.of(path));
    if (key.isEmpty()) {
      throw PluginException.user(
          "the Secret with the AES key has no entry " + Path.of(path).getFileName());
    }
    return key;
  }

  private static Optional<byte[]> content(Path file) {
    try {
      return Optional.of(Files.readAllBytes(file));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      throw PluginException.retryable(
          "cannot read key %s of the Secret".formatted(file.getFileName()), e);
    }
  }
}
