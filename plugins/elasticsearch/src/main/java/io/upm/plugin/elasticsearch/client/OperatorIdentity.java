package io.upm.plugin.elasticsearch.client;

import io.upm.spi.Password;
import io.upm.spi.PluginException;
import io.upm.spi.engine.SetGroup;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.KeyManagerFactory;

/**
 * How UPM logs in: at Elasticsearch as a user of the file realm, and at OpenSearch with an admin
 * certificate. Neither needs the security index, and no client can change either.
 *
 * @param line the value of {@link SetGroup#OPERATOR}
 */
public record OperatorIdentity(Password line) {
  public static final String USER = SetGroup.OPERATOR_NAME;

  public Password token() {
    return Password.of(part(0));
  }

  public RestApi connect(String host, int port, List<String> fingerprints) {
    return new RestApi(host + ":" + port, trust(fingerprints).sockets(clientKeys()))
        .as(USER, token());
  }

  public ServerTrust trust(List<String> fingerprints) {
    return new ServerTrust(Optional.of(ServerTrust.certificate(decoded(1))), fingerprints);
  }

  private javax.net.ssl.KeyManager[] clientKeys() {
    try {
      // A store of the type PKCS12 would spend most of a request's time on encrypting the key in
      // memory.
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      store.setKeyEntry(
          USER,
          KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(decoded(3))),
          new char[0],
          new X509Certificate[] {ServerTrust.certificate(decoded(2))});
      KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
      keys.init(store, new char[0]);
      return keys.getKeyManagers();
    } catch (GeneralSecurityException | IOException e) {
      throw PluginException.retryable("UPM's client certificate can't be read.", e);
    }
  }

  private byte[] decoded(int index) {
    return Base64.getMimeDecoder().decode(part(index));
  }

  private String part(int index) {
    String[] parts = line.reveal().split(",", -1);
    if (parts.length < 4) {
      throw PluginException.retryable(
          "The Secret with the cluster's certificates is missing or incomplete.", null);
    }
    return parts[index];
  }
}
