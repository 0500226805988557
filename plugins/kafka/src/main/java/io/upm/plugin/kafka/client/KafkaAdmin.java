package io.upm.plugin.kafka.client;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.spi.PluginException;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.utils.Utils;

/**
 * Kafka's admin client for one piece of work. It has a thread, an MBean and a security provider
 * until it is closed, so none is kept between the plugin's calls.
 */
record KafkaAdmin(Admin client, AdminSecurity security) implements AutoCloseable {
  /**
   * @param host the node from which it learns the others
   * @param timeoutMillis for each call, with its retries
   */
  static KafkaAdmin open(
      String host, int port, Transport transport, NodeLogin login, int timeoutMillis) {
    var security = new AdminSecurity();
    boolean opened = false;
    try {
      Map<String, Object> settings = security.settings(login, transport);
      settings.put(
          port == KafkaEngine.CONTROLLER.number()
              ? AdminClientConfig.BOOTSTRAP_CONTROLLERS_CONFIG
              : AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG,
          Utils.formatAddress(host, port));
      settings.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, timeoutMillis);
      settings.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, timeoutMillis);
      // A broker that hangs is listed until it is fenced. After this time, another one is tried.
      settings.put(
          AdminClientConfig.SOCKET_CONNECTION_SETUP_TIMEOUT_MS_CONFIG,
          Math.min(KafkaConnection.CONNECT_MS, timeoutMillis / 2));
      settings.put(AdminClientConfig.METRIC_REPORTER_CLASSES_CONFIG, "");
      settings.put(AdminClientConfig.ENABLE_METRICS_PUSH_CONFIG, false);
      var admin = new KafkaAdmin(Admin.create(settings), security);
      opened = true;
      return admin;
    } catch (KafkaException e) {
      throw PluginException.retryable(
          "the admin client for %s can't be created: %s".formatted(host, e.getCause()), e);
    } finally {
      if (!opened) {
        security.close();
      }
    }
  }

  /** Cancels the calls that are still running, and waits for the client's thread. */
  @Override
  public void close() {
    try (security) {
      client.close(Duration.ZERO);
    }
  }
}
