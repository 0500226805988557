package io.upm.plugin.elasticsearch.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.spi.Password;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SharedSecretsTest {
  @Test
  void sharedSecretDecryptsOnlyUnderItsNameAndWithItsToken() {
    var settings = new ClusterSettings(new RestApi("unused", Optional.empty()));
    var own = new SharedSecrets(settings, Password.of("own"));
    String prefix = "cluster.metadata.upm.user.";
    String sealed = own.encrypt(prefix + "a", Map.of("hash", "hidden"));
    Map<String, String> stored =
        Map.of(
            prefix + "a",
            sealed,
            prefix + "copy",
            sealed,
            prefix + "short",
            "AAAA",
            prefix + "text",
            "?");
    assertThat(own.decode(SharedSecrets.USER, stored))
        .isEqualTo(Map.of("a", Map.of("hash", "hidden")));
    assertThat(new SharedSecrets(settings, Password.of("other")).decode(SharedSecrets.USER, stored))
        .isEmpty();
  }

  @Test
  void rotatingPasswordOutlivesAReplacedTokenUntilItsEntryIsRemoved() {
    var settings = new ClusterSettings(new RestApi("unused", Optional.empty()));
    String name = "cluster.metadata.upm.user.a";
    Map<String, String> user = Map.of("hash", "hidden");
    String sealed = new SharedSecrets(settings, Password.of("old")).encrypt(name, user);
    var replaced = new SharedSecrets(settings, Password.of("new"));

    assertThat(
            replaced.decodeOrKeep(
                SharedSecrets.USER, Map.of(name, sealed), Map.of("a", user, "removed", user)))
        .isEqualTo(Map.of("a", user));
  }
}
