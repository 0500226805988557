package io.upm.plugin.kafka.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.spi.Password;
import java.util.HexFormat;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.callback.NameCallback;
import javax.security.auth.callback.PasswordCallback;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/**
 * The credentials that nodes log in with. SCRAM allows one password per name, so the name is
 * derived from the password. A server can then accept two passwords while the Secret is rotated.
 */
public record NodeLogin(String name, Password secret) implements CallbackHandler {
  public static NodeLogin of(Password password) {
    String derived =
        HexFormat.of()
            .formatHex(
                ScramUsers.salted(
                    ScramMechanism.SCRAM_SHA_512, password, "upm-node".getBytes(UTF_8)));
    return new NodeLogin(derived.substring(0, 12), Password.of(derived.substring(12)));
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
