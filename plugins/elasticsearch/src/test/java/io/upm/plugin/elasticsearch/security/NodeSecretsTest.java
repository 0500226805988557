package io.upm.plugin.elasticsearch.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.SampleNode;
import io.upm.plugin.elasticsearch.client.ClusterSettings;
import io.upm.plugin.elasticsearch.client.RestApi;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.spi.Password;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeSecretsTest {
  @Test
  void newPodDoesNotStartWithRefusedSecureSettings(@TempDir Path root) {
    var files = new NodeFiles(SampleNode.at(root, "cluster", Map.of()));
    FlatFile.writeText(root.resolve("secure/bogus.key"), "value");
    FlatFile.write(files.state("refused-secure-settings.json"), files.mounted("secure-settings"));
    var commands = new ArrayList<ProcessSpec>();
    new NodeKeystore(
            (command, _, _) -> {
              commands.add(command);
              return new ProcessRunner.Result(0, "");
            })
        .prepareStart(files);
    assertThat(commands).isEmpty();
  }

  @Test
  void sharedSecretOpensOnlyUnderItsNameAndWithItsToken() {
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

  @Test
  void endOfTheOverlapRemovesTheOldPasswordFromTheFileRealm(@TempDir Path root) {
    var files = new NodeFiles(SampleNode.at(root, "cluster", Map.of()));
    FlatFile.writeText(root.resolve(SetGroup.VOLUME).resolve(SetGroup.OPERATOR), "token,,,");
    Password longPassword = Password.of("ü".repeat(100));
    Accounts old = _ -> Optional.of(Password.of("old"));
    new AdminPassword(old).initialize(files.instance());
    new AdminPassword(_ -> Optional.of(longPassword)).settle(files.instance(), old);

    assertThat(
            FlatFile.readText(files.config("users"))
                .lines()
                .filter(line -> line.startsWith("elastic:")))
        .singleElement()
        .matches(line -> PasswordHashes.matches(longPassword, line.replace("elastic:", "")));
  }
}
