package io.upm.plugin.kafka.account;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaConnection;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.NodeLogin;
import io.upm.plugin.kafka.client.NodeProtocol;
import io.upm.plugin.kafka.client.Transport;
import io.upm.plugin.kit.FileWork;
import io.upm.plugin.kit.OwnerOnly;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.LiveAccounts;
import io.upm.spi.instance.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rotates the node password. A node accepts a new password at once, and starts using it when all
 * reachable nodes accept it too.
 */
public record NodeLogins(Accounts current) implements LiveAccounts {
  private static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(2);

  /** Writes the passwords that the server accepts. It logs in with the first. */
  public static void write(Instance instance, List<Accounts> all) {
    String lines =
        all.stream()
            .flatMap(accounts -> accounts.password(instance.user(KafkaEngine.NODE)).stream())
            .distinct()
            .map(NodeLogin::of)
            .map(login -> login.name() + " " + login.secret().reveal() + "\n")
            .collect(Collectors.joining());
    FileWork.run(
        "the logins can't be written",
        () -> OwnerOnly.update(instance.layout().run().resolve("logins"), lines));
  }

  @Override
  public Optional<String> change(Instance instance, Accounts desired, Accounts previous) {
    var next = new LocalNode(instance, desired);
    boolean running = next.isRunningBroker();
    Password password = next.password(KafkaEngine.NODE);
    next.password(KafkaEngine.ADMIN);
    write(instance, List.of(current, desired, previous));
    Optional<String> rejecting =
        Stream.concat(
                instance.peers().stream()
                    .map(Peer::host)
                    .filter(host ->
                        rejects(instance, host, KafkaEngine.nodePort(instance.mode()), password)),
                KafkaEngine.controllers(instance).stream()
                    .filter(
                        host -> rejects(instance, host, KafkaEngine.CONTROLLER.number(), password)))
            .findFirst();
    if (rejecting.isPresent()) {
      return rejecting.map("%s accepts the new password too"::formatted);
    }
    write(instance, List.of(desired, current, previous));
    // A broker that is still starting sets it once it is running.
    if (running) {
      try (KafkaConnection wire = next.connect()) {
        next.setAdminPassword(wire.admin());
      }
    }
    return Optional.empty();
  }

  /** An unreachable node doesn't count. It gets the Secret's password when it is back. */
  private static boolean rejects(Instance instance, String host, int port, Password password) {
    Transport transport = NodeProtocol.current(instance).transport(instance);
    try (KafkaConnection _ = KafkaConnection.open(host, port, transport, password, LOGIN_TIMEOUT)) {
      return false;
    } catch (PluginException e) {
      return KafkaConnection.isWrongPassword(e);
    }
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts previous) {
    write(instance, List.of(current));
    return Optional.empty();
  }

  @Override
  public boolean acceptsPrevious(Instance instance, String user) {
    return user.equals(instance.user(KafkaEngine.NODE));
  }
}
