package io.upm.example.replicas;

import module java.base;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.*;

/**
 * Rotates the password without refusing any client: for a while, each server accepts both the old
 * and the new one.
 */
record ReplicasPasswords(Accounts present) implements LiveAccounts {
  @Override
  public Optional<String> change(Instance instance, Accounts desired, Accounts previous) {
    String user = RedisServer.user(instance);
    Password next =
        desired
            .password(user)
            .orElseThrow(() -> PluginException.user("the Secret has no password for " + user));
    RedisServer local = RedisServer.local(instance, present);
    local.callOrFail("ACL", "SETUSER", user, ">" + next.reveal());
    // Replication switches to the new password only when all servers accept it.
    for (Peer peer : instance.peers()) {
      try {
        RedisServer.at(peer.host(), instance, desired).call("PING");
      } catch (IOException e) {
        return Optional.of(peer.unit() + " accepts the new password");
      }
    }
    local.callOrFail("CONFIG", "SET", "masterauth", next.reveal());
    return Optional.empty();
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts previous) {
    String user = RedisServer.user(instance);
    previous
        .password(user)
        .ifPresent(password -> {
          try {
            RedisServer.local(instance, present)
                .call("ACL", "SETUSER", user, "<" + password.reveal());
          } catch (IOException e) {
            // The old password is already removed, or the server is down and will start without it.
          }
        });
    return Optional.empty();
  }
}
