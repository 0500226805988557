package io.upm.plugin.kit.config;

import io.upm.spi.engine.RevisedDefault;
import java.util.Map;

/** The default of engines and proxies that serve TLS on their usual port, and need no restart. */
public final class RequireTlsDefault {
  public static final String NAME = "RequireTls";

  private RequireTlsDefault() {}

  /** Returns the row for a plugin that has the parameter {@code require_tls}. */
  public static RevisedDefault row() {
    return new RevisedDefault(
            NAME,
            "New logins without TLS are refused. Open sessions stay.",
            Map.of("require_tls", "on"))
        .preventing(
            "Clients can log in without TLS, so their data crosses the network unencrypted.")
        .withCertificate();
  }
}
