package io.upm.plugin.kit.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.store.StoreLocation;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PlaceTest {
  @ParameterizedTest
  @CsvSource({
    "s3://backups, backups, ''",
    "s3://backups/, backups, ''",
    "s3://backups/mysql, backups, mysql/",
    "s3://backups//, backups, ''",
    "s3://backups//a///b/, backups, a/b/",
    "s3://acme_backups/mysql, acme_backups, mysql/",
    "s3://my-backups.example/mysql/of/a team/, my-backups.example, mysql/of/a team/"
  })
  void isABucketAndTheBeginningOfKeys(String text, String bucket, String prefix) {
    assertThat(Place.of("destination", text)).isEqualTo(new Place(bucket, prefix));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"backups/mysql", "s3://", "s3://B", "s3://-x/y", "s3://abc/ü", "http://abc/x"})
  void isRefusedWithOneMessage(String text) {
    assertThatThrownBy(() -> Place.of("destination", text))
        .isInstanceOf(PluginException.class)
        .hasMessage(
            "spec.parameters.destination: \"%s\" is not allowed: a location such as s3://bucket/folder/"
                .formatted(text));
  }

  @Test
  void foldersAreBelow() {
    assertThat(Place.of("destination", "s3://backups/a").below("b").below("c"))
        .hasToString("s3://backups/a/b/c/");
  }

  @Test
  void aKeyThatEndsComesWithItsToken() {
    StoreLocation store =
        location(Map.of("accessKey", "lent", "secretKey", "for an hour", "sessionToken", "proof"));
    assertThat(store.accessKey()).isEqualTo("lent");
    assertThat(store.sessionToken().reveal()).isEqualTo("proof");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "encryptionKey"})
  void withoutAKeyThePodsRoleCounts(String key) {
    assertThat(location(key.isEmpty() ? Map.of() : Map.of(key, "x")).accessKey()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"accessKey, secretKey", "secretKey, accessKey"})
  void halfAKeyIsRefused(String given, String missing) {
    assertThatThrownBy(() -> location(Map.of(given, "x")))
        .isInstanceOf(PluginException.class)
        .hasMessageStartingWith("spec.secretRef: ")
        .hasMessageEndingWith("; %s is missing".formatted(missing));
  }

  private static StoreLocation location(Map<String, String> secret) {
    return new Place("backups", "")
        .location("https://{bucket}.s3.example.com", null, new Secret(secret));
  }

  /** An action context that provides only the Secret. */
  private record Secret(Map<String, String> values) implements ActionContext {
    @Override
    public Optional<Password> secret(String key) {
      return Optional.ofNullable(values.get(key)).map(Password::of);
    }

    @Override
    public Instance instance() {
      throw new UnsupportedOperationException();
    }

    @Override
    public Accounts accounts() {
      throw new UnsupportedOperationException();
    }

    @Override
    public ProcessRunner processes() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void progress(Progress progress) {}

    @Override
    public boolean cancelled() {
      return false;
    }
  }
}
