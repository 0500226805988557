package io.upm.plugin.kafka.client;

import io.upm.spi.Password;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.errors.ResourceNotFoundException;

/**
 * Sets clients' passwords for both SCRAM mechanisms. Each needs its own request, because a request
 * may name a user only once.
 */
public final class ScramUsers {
  private static final int ITERATIONS = 4096;

  private static final List<ScramMechanism> MECHANISMS =
      List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512);

  private ScramUsers() {}

  /** The admin client sends only a salted hash of the password. */
  public static void set(Admin admin, String user, Password password) {
    for (ScramMechanism mechanism : MECHANISMS) {
      var credential =
          new UserScramCredentialUpsertion(
              user, new ScramCredentialInfo(mechanism, ITERATIONS), password.utf8());
      KafkaResults.await(admin.alterUserScramCredentials(List.of(credential)).all());
    }
  }

  public static void drop(Admin admin, String user) {
    for (ScramMechanism mechanism : MECHANISMS) {
      var credential = new UserScramCredentialDeletion(user, mechanism);
      KafkaResults.awaitTolerating(
          admin.alterUserScramCredentials(List.of(credential)).all(),
          ResourceNotFoundException.class);
    }
  }
}
