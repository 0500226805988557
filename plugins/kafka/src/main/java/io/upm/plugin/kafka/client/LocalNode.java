package io.upm.plugin.kafka.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.engine.Account;
import io.upm.spi.instance.Accounts;
import io.upm.spi.instance.Instance;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;

/** The Kafka server in the agent's Pod. */
public record LocalNode(Instance instance, Accounts accounts) {
  public static final String STATE = "kafka.server/KafkaServer/BrokerState/Value";

  public static final String RUNNING = "3";

  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(20);

  public static LocalNode of(ActionContext context) {
    return new LocalNode(context.instance(), context.accounts());
  }

  /** Reads MBean values by the launcher's names. A missing MBean has an empty value. */
  public Map<String, String> beans(List<String> names) {
    // The agent interrupts a call that takes too long, which closes the channel.
    try (SocketChannel channel =
        SocketChannel.open(
            UnixDomainSocketAddress.of(instance.layout().run().resolve("beans.sock")))) {
      Channels.newOutputStream(channel).write((String.join(" ", names) + "\n").getBytes(UTF_8));
      var lines = new BufferedReader(Channels.newReader(channel, UTF_8));
      var values = new HashMap<String, String>();
      for (String name : names) {
        values.put(name, Objects.requireNonNullElse(lines.readLine(), ""));
      }
      return values;
    } catch (IOException e) {
      throw PluginException.retryable("its JVM doesn't answer", e);
    }
  }

  /** Whether it is a broker that accepts clients. Fails if the server is not running. */
  public boolean isRunningBroker() {
    return RUNNING.equals(beans(List.of(STATE)).get(STATE));
  }

  /** Connects to the local broker. */
  public KafkaConnection connect() {
    return connect(DEFAULT_TIMEOUT);
  }

  /** Connects to the local broker, for requests that may take this long together. */
  public KafkaConnection connect(Duration timeout) {
    if (!isRunningBroker()) {
      throw KafkaEngine.isBroker(instance)
          ? PluginException.retryable("its broker is still starting", null)
          : PluginException.user("these units are controllers: use the UnitSet of their brokers");
    }
    return connect(instance.identity().host(), KafkaEngine.REPLICATION.number(), timeout);
  }

  /** Connects to any node of the cluster. */
  public KafkaConnection connect(String host, int port, Duration timeout) {
    return KafkaConnection.open(
        host,
        port,
        NodeProtocol.current(instance).transport(instance),
        password(KafkaEngine.NODE),
        timeout);
  }

  /** Returns an account's password. Fails if the Secret has none. */
  public Password password(Account account) {
    String user = instance.user(account);
    return accounts
        .password(user)
        .filter(one -> !one.isEmpty())
        .orElseThrow(() ->
            PluginException.user(
                "the Secret has no password under the key \"%s\"".formatted(user)));
  }

  /** Sets the administrator's SCRAM password for the client listeners. */
  public void setAdminPassword(Admin admin) {
    ScramUsers.set(admin, instance.user(KafkaEngine.ADMIN), password(KafkaEngine.ADMIN));
  }
}
