import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.util.HexFormat;

/** Prints a trust store with the certificates on standard input. keytool would need one run for each. */
final class TrustStore {
  public static void main(String[] arguments) throws Exception {
    // Like the JDK's own, it has no password. So the same certificates give the same bytes.
    System.setProperty("keystore.pkcs12.certProtectionAlgorithm", "NONE");
    System.setProperty("keystore.pkcs12.macAlgorithm", "NONE");
    var store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(System.in)) {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
      store.setCertificateEntry(HexFormat.of().formatHex(digest), certificate);
    }
    store.store(System.out, null);
  }
}
