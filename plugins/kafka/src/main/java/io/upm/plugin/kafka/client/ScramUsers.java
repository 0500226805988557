package io.upm.plugin.kafka.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialUpsertion;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * Sets clients' passwords for both SCRAM mechanisms. Each needs its own request, because a request
 * may name a user only once.
 */
public final class ScramUsers {
  public static final String NAME = "[A-Za-z0-9_.@-]{1,253}";
  public static final String NAME_REQUIREMENT = "letters, digits and any of _ . @ -";

  private static final int ITERATIONS = 4096;

  private ScramUsers() {}

  public static void set(KafkaConnection wire, String user, Password password) {
    for (ScramMechanism mechanism : ScramMechanism.values()) {
      byte[] salt = UUID.randomUUID().toString().getBytes(UTF_8);
      var credential =
          new ScramCredentialUpsertion()
              .setName(user)
              .setMechanism(mechanism.type())
              .setIterations(ITERATIONS)
              .setSalt(salt)
              .setSaltedPassword(salted(mechanism, password, salt));
      wire.send(new AlterUserScramCredentialsRequestData().setUpsertions(List.of(credential)));
    }
  }

  public static void drop(KafkaConnection wire, String user) {
    for (ScramMechanism mechanism : ScramMechanism.values()) {
      var credential = new ScramCredentialDeletion().setName(user).setMechanism(mechanism.type());
      wire.send(
          new AlterUserScramCredentialsRequestData().setDeletions(List.of(credential)),
          Errors.RESOURCE_NOT_FOUND);
    }
  }

  static byte[] salted(ScramMechanism mechanism, Password password, byte[] salt) {
    try {
      return new ScramFormatter(mechanism).saltedPassword(password.reveal(), salt, ITERATIONS);
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw PluginException.user("a password can't be empty", e);
    }
  }
}
