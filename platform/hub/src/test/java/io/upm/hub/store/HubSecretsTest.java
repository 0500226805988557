package io.upm.hub.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.upm.hub.api.ApiProblem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HubSecretsTest {
  private final HubSecrets secrets = new HubSecrets(new StoreEncryptionKey(StoreKeys.newSecret()));

  @Test
  void opensWhatItHasSealed() {
    for (String secret : List.of("", "password", "密码\n".repeat(500))) {
      String sealed = secrets.seal(secret);

      assertThat(sealed).doesNotContain("password").isNotEqualTo(secrets.seal(secret));
      assertThat(secrets.open(sealed)).isEqualTo(secret);
    }
  }

  @Test
  void anotherKeyOrADamagedValueIsAProblemOfThatValueOnly() {
    String sealed = secrets.seal("password");
    String foreign = new HubSecrets(new StoreEncryptionKey(StoreKeys.newSecret())).seal("password");

    for (String bad :
        List.of(foreign, "password", sealed + "A", sealed + "AAAA", sealed.substring(0, 30))) {
      assertThatThrownBy(() -> secrets.open(bad))
          .isInstanceOf(ApiProblem.class)
          .hasMessageContaining("Enter the secret again");
    }
    assertThat(secrets.open(sealed)).isEqualTo("password");
  }

  @Test
  void theKeyIsCreatedOnceForItsOwnerOnly(@TempDir Path folder) throws IOException {
    assertThat(StoreEncryptionKey.inDirectory(folder))
        .isEqualTo(StoreEncryptionKey.inDirectory(folder));
    Path file = folder.resolve("hub.key");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");

    Files.writeString(file, "short");
    assertThatThrownBy(() -> StoreEncryptionKey.inDirectory(folder))
        .hasMessageContaining("32 to 128");
  }
}
