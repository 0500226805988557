package io.upm.plugin.kit.client;

import io.upm.spi.Password;
import io.upm.spi.instance.Accounts;
import java.util.Optional;

/** The passwords that the Secret has now. With an older agent, they are those in use. */
public record DesiredPasswords(Accounts accounts) implements Accounts {
  @Override
  public Optional<Password> password(String user) {
    try {
      return accounts.desired(user);
    } catch (NoSuchMethodError agentTooOld) {
      return accounts.password(user);
    }
  }
}
