package io.upm.plugin.kafka.client;

import io.upm.plugin.kit.client.ServerTrust;
import java.security.KeyStore;
import java.security.Provider;
import java.security.Security;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import javax.net.ssl.SSLEngine;
import javax.security.auth.Subject;
import javax.security.auth.callback.CallbackHandler;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.sasl.SaslClient;
import javax.security.sasl.SaslClientFactory;
import javax.security.sasl.SaslException;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.common.config.SaslConfigs;
import org.apache.kafka.common.config.SslConfigs;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.auth.Login;
import org.apache.kafka.common.security.auth.SslEngineFactory;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;
import org.apache.kafka.common.security.scram.internals.ScramSaslClient;
import org.jspecify.annotations.Nullable;

/**
 * Gives one admin client its SCRAM login and its TLS trust, and leaves nothing in the JVM.
 *
 * <p>Kafka finds SCRAM through a security provider. Its {@code ScramLoginModule} registers one for
 * the life of the JVM, which would keep the plugin in memory and serve its later versions too. So
 * that module is never loaded. This class registers a provider of its own until it is closed, which
 * answers only the clients of this plugin version. The password is in no text of the configuration.
 */
public final class AdminSecurity implements AutoCloseable {
  private static final String MECHANISM = ScramMechanism.SCRAM_SHA_512.mechanismName();

  /** Kafka passes settings that it doesn't know on to the classes below, and never logs them. */
  private static final String LOGIN = "upm.login";

  private static final String TRUST = "upm.trust";

  private final Provider provider = new ScramProvider();

  AdminSecurity() {
    // It goes first, because another plugin may have registered Kafka's own provider.
    Security.insertProviderAt(provider, 1);
  }

  /** Returns the admin client's settings for this login and transport. */
  Map<String, Object> settings(NodeLogin login, Transport transport) {
    var settings = new HashMap<String, Object>();
    settings.put(
        CommonClientConfigs.SECURITY_PROTOCOL_CONFIG,
        transport.tls().isPresent() ? "SASL_SSL" : "SASL_PLAINTEXT");
    settings.put(SaslConfigs.SASL_MECHANISM, MECHANISM);
    // Without this line, Kafka would read the JVM's JAAS configuration.
    settings.put(SaslConfigs.SASL_JAAS_CONFIG, "unused required;");
    settings.put(SaslConfigs.SASL_LOGIN_CLASS, WithoutJaas.class);
    settings.put(LOGIN, login);
    transport
        .tls()
        .ifPresent(trust -> {
          settings.put(SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG, TrustingEngines.class);
          settings.put(TRUST, trust);
        });
    return settings;
  }

  @Override
  public void close() {
    Security.removeProvider(provider.getName());
  }

  private static final class ScramProvider extends Provider {
    private static final long serialVersionUID = 1L;

    ScramProvider() {
      super("upm-kafka-" + UUID.randomUUID(), "1", "SCRAM for one admin client");
      putService(
          new Service(
              this,
              "SaslClientFactory",
              MECHANISM,
              ScramClients.class.getName(),
              List.of(),
              Map.of()) {
            @Override
            public Object newInstance(@Nullable Object unused) {
              return new ScramClients();
            }
          });
    }
  }

  private static final class ScramClients implements SaslClientFactory {
    /** Returns null for any other client, so that Java asks the next provider. */
    @Override
    public @Nullable SaslClient createSaslClient(
        String[] mechanisms,
        String authorizationId,
        String protocol,
        String host,
        @Nullable Map<String, ?> settings,
        CallbackHandler handler)
        throws SaslException {
      return settings != null && settings.get(LOGIN) instanceof NodeLogin login
          ? new ScramSaslClient.ScramSaslClientFactory()
              .createSaslClient(mechanisms, authorizationId, protocol, host, settings, login)
          : null;
    }

    @Override
    public String[] getMechanismNames(Map<String, ?> settings) {
      return new String[] {MECHANISM};
    }
  }

  /** Skips the JAAS login. Kafka instantiates this class. */
  public static final class WithoutJaas implements Login {
    private final Subject subject = new Subject();

    @Override
    public void configure(
        Map<String, ?> settings,
        String context,
        Configuration jaas,
        AuthenticateCallbackHandler handler) {}

    @Override
    public @Nullable LoginContext login() {
      return null;
    }

    @Override
    public Subject subject() {
      return subject;
    }

    @Override
    public String serviceName() {
      return "kafka";
    }

    @Override
    public void close() {}
  }

  /** Verifies nodes as a {@link Transport} does. Kafka instantiates this class. */
  public static final class TrustingEngines implements SslEngineFactory {
    private @Nullable ServerTrust trust;

    @Override
    public void configure(Map<String, ?> settings) {
      trust = (ServerTrust) settings.get(TRUST);
    }

    @Override
    public SSLEngine createClientSslEngine(String host, int port, String identification) {
      return Objects.requireNonNull(trust).createEngine(host, port);
    }

    @Override
    public SSLEngine createServerSslEngine(String host, int port) {
      throw new UnsupportedOperationException("this side is not a server");
    }

    @Override
    public boolean shouldBeRebuilt(Map<String, Object> settings) {
      return false;
    }

    @Override
    public Set<String> reconfigurableConfigs() {
      return Set.of();
    }

    @Override
    public @Nullable KeyStore keystore() {
      return null;
    }

    @Override
    public @Nullable KeyStore truststore() {
      return null;
    }

    @Override
    public void close() {}
  }
}
