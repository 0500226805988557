package io.upm.testkit.engine;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;

/** A certificate, self-signed by default, in the files that a TLS Secret has. */
public final class TestCertificate {
  private static final char[] PASSWORD = "changeit".toCharArray();
  private static final String ALIAS = "engine";

  private final Certificate certificate;
  private final Certificate ca;
  private final byte[] key;

  private TestCertificate(Certificate certificate, Certificate ca, byte[] key) {
    this.ca = ca;
    this.certificate = certificate;
    this.key = key;
  }

  public static TestCertificate make(Path folder) throws Exception {
    return make(folder, 90);
  }

  /**
   * Creates a certificate.
   *
   * @param folder a folder for temporary files
   * @param days how long it is valid
   */
  public static TestCertificate make(Path folder, int days) throws Exception {
    return generate(folder, List.of("-validity", String.valueOf(days)));
  }

  /**
   * Creates a certificate with subject alternative names.
   *
   * @param names such as {@code dns:example.com} or {@code ip:192.0.2.1}
   */
  public static TestCertificate makeFor(Path folder, List<String> names) throws Exception {
    return generate(folder, List.of("-validity", "90", "-ext", "san=" + String.join(",", names)));
  }

  /** Creates a certificate that a new CA has issued. All these CAs have the same subject. */
  public static TestCertificate makeWithCa(Path folder) throws Exception {
    return makeWithCa(folder, List.of(ALIAS)).getFirst();
  }

  /** Creates a certificate for each common name, in this order. One new CA has issued them all. */
  public static List<TestCertificate> makeWithCa(Path folder, List<String> commonNames)
      throws Exception {
    Path file = unusedFile(folder);
    addKeyPair(file, "ca", List.of());
    var certificates = new ArrayList<TestCertificate>();
    for (String name : commonNames) {
      addKeyPair(file, name, List.of("-signer", "ca"));
      certificates.add(read(file, name, "ca"));
    }
    return certificates;
  }

  private static TestCertificate generate(Path folder, List<String> options) throws Exception {
    Path file = unusedFile(folder);
    addKeyPair(file, ALIAS, options);
    return read(file, ALIAS, ALIAS);
  }

  private static Path unusedFile(Path folder) throws IOException {
    Path file = Files.createTempFile(folder, "keys", ".p12");
    Files.delete(file);
    return file;
  }

  private static void addKeyPair(Path file, String alias, List<String> options) throws Exception {
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-alias",
                alias,
                "-dname",
                "CN=" + alias,
                "-ext",
                "bc:c",
                "-storetype",
                "PKCS12",
                "-storepass",
                new String(PASSWORD),
                "-keystore",
                file.toString()));
    command.addAll(options);
    int code = new ProcessBuilder(command).inheritIO().start().waitFor();
    if (code != 0) {
      throw new IOException("keytool exited with code " + code);
    }
  }

  private static TestCertificate read(Path file, String alias, String caAlias) throws Exception {
    KeyStore store = KeyStore.getInstance("PKCS12");
    try (InputStream in = Files.newInputStream(file)) {
      store.load(in, PASSWORD);
    }
    return new TestCertificate(
        store.getCertificate(alias),
        store.getCertificate(caAlias),
        store.getKey(alias, PASSWORD).getEncoded());
  }

  /** Returns when it expires. */
  public Instant ends() {
    return ((X509Certificate) certificate).getNotAfter().toInstant();
  }

  /** Writes {@code ca.crt}, {@code tls.crt} and {@code tls.key} to a directory. */
  public void write(Path directory) throws IOException, GeneralSecurityException {
    Files.createDirectories(directory);
    String chain = pem("CERTIFICATE", certificate.getEncoded());
    Files.writeString(directory.resolve("ca.crt"), pem("CERTIFICATE", ca.getEncoded()));
    Files.writeString(directory.resolve("tls.key"), pem("PRIVATE KEY", key));
    Files.writeString(directory.resolve("tls.crt"), chain);
  }

  private static String pem(String type, byte[] content) {
    String text =
        Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII)).encodeToString(content);
    return "-----BEGIN %s-----\n%s\n-----END %1$s-----\n".formatted(type, text);
  }

  /** Whether a server presents this certificate to its clients. */
  public boolean isShownAt(String host, int port) {
    try (SSLSocket socket = connect(host, port)) {
      return certificate.equals(socket.getSession().getPeerCertificates()[0]);
    } catch (IOException | GeneralSecurityException e) {
      return false;
    }
  }

  /** Sends single-line commands over TLS, and returns the response to the last one. */
  public static String ask(String host, int port, List<String> commands)
      throws IOException, GeneralSecurityException {
    try (SSLSocket socket = connect(host, port)) {
      var answers =
          new BufferedReader(
              new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
      String answer = "";
      for (String command : commands) {
        socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.UTF_8));
        answer = String.valueOf(answers.readLine());
      }
      return answer;
    }
  }

  private static SSLSocket connect(String host, int port)
      throws IOException, GeneralSecurityException {
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, new TrustManager[] {new TrustAll()}, new SecureRandom());
    var plain = new Socket(host, port);
    return (SSLSocket) context.getSocketFactory().createSocket(plain, host, port, true);
  }

  /** Trusts every certificate, because the test inspects the presented one itself. */
  private static final class TrustAll implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
