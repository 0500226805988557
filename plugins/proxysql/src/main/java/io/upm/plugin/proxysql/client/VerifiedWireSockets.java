package io.upm.plugin.proxysql.client;

import com.mysql.cj.log.Log;
import com.mysql.cj.protocol.ServerSession;
import com.mysql.cj.protocol.SocketConnection;
import com.mysql.cj.protocol.StandardSocketFactory;
import io.upm.plugin.kit.client.ReportedCas;
import java.io.Closeable;
import java.io.IOException;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.SSLSocket;

/** Verifies a server before the login is sent. The driver instantiates this class by name. */
public final class VerifiedWireSockets extends StandardSocketFactory {
  private static final String CAS = "upmCas";

  static void configure(Properties properties, ReportedCas cas) {
    if (cas.isPresent()) {
      properties.putAll(
          Map.of(
              "sslMode",
              "REQUIRED",
              "socketFactory",
              VerifiedWireSockets.class.getName(),
              CAS,
              cas.encode()));
    }
  }

  @Override
  @SuppressWarnings("TypeParameterUnusedInFormals") // The driver declares it.
  public <T extends Closeable> T performTlsHandshake(
      SocketConnection connection, ServerSession session, Log log) throws IOException {
    T socket = super.performTlsHandshake(connection, session, log);
    ReportedCas.decode(connection.getPropertySet().getStringProperty(CAS).getValue())
        .verify((SSLSocket) socket);
    return socket;
  }
}
