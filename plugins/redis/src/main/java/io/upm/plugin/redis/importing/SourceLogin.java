package io.upm.plugin.redis.importing;

import io.upm.plugin.kit.client.ServerTrust;
import io.upm.plugin.kit.client.X509Certificates;
import io.upm.plugin.kit.importing.ImportSource;
import io.upm.plugin.kit.importing.ImportSource.Tls;
import io.upm.plugin.redis.RedisEngine;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.action.ActionContext;
import io.upm.spi.capability.ImportParameters;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Locale;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

/** Opens connections to the import's source. */
record SourceLogin(ImportSource source) {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(30);
  private static final String DEFAULT_USER = "default";

  /** As in other clients, the scheme {@code redis} means no TLS, and the user is optional. */
  static SourceLogin of(ImportParameters parameters, ActionContext context) {
    String scheme = context.secret("scheme").map(Password::reveal).orElse("");
    // The server doesn't record an import's mode, but the tool's Secret shows who has started it.
    boolean isOfOlderTool =
        context.secret("id").isPresent() && context.secret("verifiesByDefault").isEmpty();
    Tls encrypted = isOfOlderTool ? Tls.REQUIRE : Tls.VERIFY;
    Tls usual = scheme.matches("(?i)redis|valkey") ? Tls.DISABLE : encrypted;
    ImportSource source =
        ImportSource.withOptionalLogin(
            parameters, context, RedisEngine.REDIS.number(), DEFAULT_USER, usual);
    if (scheme.matches("(?i)rediss|valkeys") && source.tls() == Tls.DISABLE) {
      throw PluginException.user(
          "An address with %s:// needs TLS. Remove --tls disable, or write redis:// instead."
              .formatted(scheme.toLowerCase(Locale.ROOT)));
    }
    return new SourceLogin(source);
  }

  /** Like {@link #open}, with advice for the user if it fails. */
  RespConnection openOrExplain() {
    try {
      return open();
    } catch (IOException e) {
      throw source.loginFailed(String.valueOf(e.getMessage()), e);
    }
  }

  RespConnection open() throws IOException {
    var socket = new Socket();
    try {
      socket.connect(
          new InetSocketAddress(source.host(), source.port()), (int) CONNECT_TIMEOUT.toMillis());
      socket.setSoTimeout((int) CONNECT_TIMEOUT.toMillis());
      socket.setTcpNoDelay(true);
      var connection = new RespConnection(source.tls() == Tls.DISABLE ? socket : encrypt(socket));
      authenticate(connection);
      connection.setTimeout(REPLY_TIMEOUT);
      return connection;
    } catch (IOException e) {
      socket.close();
      throw e instanceof UnknownHostException ? new IOException("the host name is unknown") : e;
    }
  }

  private Socket encrypt(Socket plain) throws SSLException {
    try {
      ServerTrust trust =
          source.tls() == Tls.VERIFY
              ? ServerTrust.ofCas(X509Certificates.parsePem(source.ca()))
              : ServerTrust.ANY;
      SSLSocket socket = trust.startTls(plain, source.host());
      socket.startHandshake();
      return socket;
    } catch (IOException | GeneralSecurityException e) {
      throw new SSLException("the TLS handshake failed (%s)".formatted(e.getMessage()), e);
    }
  }

  private void authenticate(RespConnection connection) throws IOException {
    String password = RespConnection.utf8(source.password().reveal());
    try {
      if (!source.user().equals(DEFAULT_USER)) {
        connection.call("AUTH", RespConnection.utf8(source.user()), password);
      } else if (password.isEmpty()) {
        connection.call("PING");
      } else {
        connection.call("AUTH", password);
      }
    } catch (RespConnection.Refusal e) {
      String reason = String.valueOf(e.getMessage());
      if (!reason.contains("without any password configured")) {
        // A proxy's error may repeat the command.
        throw new IOException(password.isEmpty() ? reason : reason.replace(password, "***"));
      }
    } catch (IOException e) {
      throw new IOException(
          "it doesn't answer like a Redis server, or expects other TLS settings (%s)"
              .formatted(e.getMessage()),
          e);
    }
  }
}
