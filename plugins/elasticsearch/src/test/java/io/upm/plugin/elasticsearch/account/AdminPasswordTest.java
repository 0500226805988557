package io.upm.plugin.elasticsearch.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.upm.plugin.elasticsearch.SampleNode;
import io.upm.plugin.elasticsearch.client.PasswordHashes;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.spi.Password;
import io.upm.spi.engine.SetGroup;
import io.upm.spi.instance.Accounts;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdminPasswordTest {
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
