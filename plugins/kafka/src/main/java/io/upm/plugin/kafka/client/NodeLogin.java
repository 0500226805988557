package io.upm.plugin.kafka.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import org.apache.kafka.common.security.scram.internals.ScramFormatter;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * The credentials that nodes log in with. SCRAM allows one password per name, so the name is
 * derived from the password. A server can then accept two passwords while the Secret is rotated.
 */
public record NodeLogin(String name, Password secret) implements CallbackHandler {
  /** All nodes must derive the same login, so this never changes. */
  private static final int ITERATIONS = 4096;

  public static NodeLogin of(Password password) {
    try {
      byte[] salted =
          new ScramFormatter(ScramMechanism.SCRAM_SHA_512)
              .saltedPassword(password.reveal(), "upm-node".getBytes(UTF_8), ITERATIONS);
      String derived = HexFormat.of().formatHex(salted);
      return new NodeLogin(derived.substring(0, 12), Password.of(derived.substring(12)));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw PluginException.user("a password can't be empty", e);
    }
  }

  @Override
  public void handle(Callback[] callbacks) {
    for (Callback callback : callbacks) {
      if (callback instanceof NameCallback asked) {
        asked.setName(name);
      } else if (callback instanceof PasswordCallback asked) {
        asked.setPassword(secret.reveal().toCharArray());
      }
    }
  }
}
