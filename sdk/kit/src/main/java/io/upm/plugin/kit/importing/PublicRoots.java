package io.upm.plugin.kit.importing;

import io.upm.spi.PluginException;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Collections;
import java.util.TreeSet;

/** The CAs that come with the agent's Java runtime. An engine's image may have none of its own. */
public final class PublicRoots {
  private PublicRoots() {}

  /** Returns the certificates in PEM, always in the same order. */
  public static String pem() {
    // The agent runs without a default trust store, so the file is read directly.
    Path file = Path.of(System.getProperty("java.home"), "lib", "security", "cacerts");
    Base64.Encoder encoder = Base64.getMimeEncoder(64, new byte[] {'\n'});
    var blocks = new TreeSet<String>();
    try {
      KeyStore roots = KeyStore.getInstance(file.toFile(), (char[]) null);
      for (String alias : Collections.list(roots.aliases())) {
        blocks.add(
            "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                .formatted(encoder.encodeToString(roots.getCertificate(alias).getEncoded())));
      }
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw PluginException.user(
          "The agent can't read the public CAs. Pass the source's CA with --ca-file.", e);
    }
    return String.join("", blocks);
  }
}
