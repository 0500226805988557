package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kafka.client.KafkaWire;
import io.upm.plugin.kafka.client.LocalNode;
import io.upm.plugin.kafka.client.NodeLogin;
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
record NodeLogins(Accounts present) implements LiveAccounts {
  private static final Duration LOGIN = Duration.ofSeconds(2);

  /** Writes the passwords that the server accepts. It logs in with the first. */
  static void write(Instance instance, List<Accounts> all) {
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
  public Optional<String> change(Instance instance, Accounts wanted, Accounts former) {
    var next = new LocalNode(instance, wanted);
    boolean serves = next.serves();
    Password password = next.password(KafkaEngine.NODE);
    next.password(KafkaEngine.ADMIN);
    write(instance, List.of(present, wanted, former));
    Optional<String> behind =
        Stream.concat(
                instance.peers().stream()
                    .map(Peer::host)
                    .filter(host -> refuses(host, KafkaEngine.nodePort(instance.mode()), password)),
                KafkaEngine.controllers(instance).stream()
                    .filter(host -> refuses(host, KafkaEngine.CONTROLLER.number(), password)))
            .findFirst();
    if (behind.isPresent()) {
      return behind.map("%s accepts the new password too"::formatted);
    }
    write(instance, List.of(wanted, present, former));
    // A broker that is still starting sets it once it is running.
    if (serves) {
      try (KafkaWire wire = next.connect()) {
        next.setAdmin(wire);
      }
    }
    return Optional.empty();
  }

  /** An unreachable node doesn't count. It gets the Secret's password when it is back. */
  private static boolean refuses(String host, int port, Password password) {
    try (KafkaWire _ = KafkaWire.open(host, port, password, LOGIN)) {
      return false;
    } catch (PluginException e) {
      return KafkaWire.isWrongPassword(e);
    }
  }

  @Override
  public Optional<String> settle(Instance instance, Accounts former) {
    write(instance, List.of(present));
    return Optional.empty();
  }
}
