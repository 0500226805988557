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
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLSocketFactory;

/**
 * The credentials with which UPM logs in: a user of the file realm for Elasticsearch, and an admin
 * certificate for OpenSearch. Neither needs the security index, and no client can change them.
 *
 * @param secret the value of {@link SetGroup#OPERATOR}: the token, the CA certificate, the client
 *     certificate and its key, separated by commas
 */
public record OperatorIdentity(Password secret) {
  public static final String USER = SetGroup.OPERATOR_NAME;

  public Password token() {
    return Password.of(part(0));
  }

  public RestApi connect(String host, int port, List<String> fingerprints) {
    String address = (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    X509Certificate ca = NodeCertificates.parse(decoded(1));
    Optional<SSLSocketFactory> sockets =
        NodeCertificates.trust(fingerprints)
            .map(installed ->
                installed
                    .orMatching(one -> isNodeCertificate(one, ca))
                    .socketFactory(clientKeys()));
    return new RestApi(address, sockets).withBasicAuth(USER, token());
  }

  /** The cluster's CA also issues client certificates, which must not pass for a node's. */
  private static boolean isNodeCertificate(X509Certificate certificate, X509Certificate ca) {
    try {
      certificate.verify(ca.getPublicKey());
      certificate.checkValidity();
      return certificate.getSubjectX500Principal().getName().equals("CN=" + SetGroup.MEMBER_NAME);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private KeyManager[] clientKeys() {
    try {
      // The type is JKS, because PKCS12 would spend most of a request's time on encrypting the key
      // in memory.
      KeyStore store = KeyStore.getInstance("JKS");
      store.load(null, null);
      store.setKeyEntry(
          USER,
          KeyFactory.getInstance("EC").generatePrivate(new PKCS8EncodedKeySpec(decoded(3))),
          new char[0],
          new X509Certificate[] {NodeCertificates.parse(decoded(2))});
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
    String[] parts = secret.reveal().split(",", -1);
    if (parts.length < 4) {
      throw PluginException.retryable(
          "The Secret with the cluster's certificates is missing or incomplete.", null);
    }
    return parts[index];
  }
}
