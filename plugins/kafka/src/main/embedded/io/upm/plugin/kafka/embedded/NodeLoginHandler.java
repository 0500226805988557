package io.upm.plugin.kafka.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.scram.ScramCredential;
import org.apache.kafka.common.security.scram.ScramCredentialCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * The client and server callback handler for logins between nodes. It reads the agent's file on
 * every login, so passwords can change while the server runs, and controllers can authenticate each
 * other without a quorum. Each line has an accepted name and secret. This node logs in with the
 * first.
 */
public final class NodeLoginHandler implements AuthenticateCallbackHandler {
  private static final int ITERATIONS = 4096;

  @Override
  public void handle(Callback[] callbacks) throws IOException {
    List<String[]> logins =
        Files.readAllLines(Path.of(System.getProperty("upm.run"), "logins")).stream()
            .map(line -> line.split(" ", 2))
            .toList();
    String asking = null;
    for (Callback callback : callbacks) {
      if (callback instanceof NameCallback name) {
        asking = name.getDefaultName();
        name.setName(asking == null ? logins.get(0)[0] : asking);
      } else if (callback instanceof PasswordCallback password) {
        password.setPassword(logins.get(0)[1].toCharArray());
      } else if (callback instanceof ScramCredentialCallback stored) {
        for (String[] login : logins) {
          if (login[0].equals(asking)) {
            stored.scramCredential(credential(login[1]));
          }
        }
      }
    }
  }

  private static ScramCredential credential(String secret) throws IOException {
    try {
      return new ScramFormatter(ScramMechanism.SCRAM_SHA_512)
          .generateCredential(secret, ITERATIONS);
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  @Override
  public void configure(
      Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> jaas) {}

  @Override
  public void close() {}
}
