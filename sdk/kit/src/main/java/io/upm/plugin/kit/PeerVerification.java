package io.upm.plugin.kit;

import io.upm.plugin.kit.client.ReportedCas;
import io.upm.plugin.kit.client.X509Certificates;
import io.upm.spi.PluginException;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.topology.NodeTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reports how a server can be verified, as health facts. They reach the runtime over mutual TLS.
 * Only a unit whose certificate volume has the file {@code verify-peers} reports them.
 *
 * <p>Invariant: the volume alone decides whether a server is verified. A missing report, or a
 * certificate that isn't loaded, never turns that off.
 */
public final class PeerVerification {
  /** The fact with the CAs that the unit trusts: DER in base64, separated by commas. */
  public static final String CAS = NodeTls.CAS_FACT;

  /** The fact with the path of these CAs in the unit's container. */
  public static final String CA_FILE = "tls.caFile";

  /** The fact with the one of these CAs that issued the certificate that the server has loaded. */
  public static final String ISSUER = NodeTls.ISSUER_FACT;

  /** The fact that is present while that certificate or its CA is outside its validity period. */
  public static final String EXPIRED = "tls.expired";

  /** The end of {@link #CA_FILE}. The dot distinguishes it from a path that a user has set. */
  public static final String CA_FILE_SUFFIX = "/./ca.crt";

  private static final FileCache<Optional<Mounted>> MOUNTED = new FileCache<>();

  /** The certificate volume's content, with the CAs and the issuer encoded as facts. */
  private record Mounted(String cas, Optional<String> issuer, List<X509Certificate> chain) {}

  private PeerVerification() {}

  /** Whether the instance's certificate volume requests verification. */
  public static boolean isRequested(Instance instance) {
    return requestingFiles(instance).isPresent();
  }

  /** Returns the file with which the unit verifies the others of its set, if it has to. */
  public static Optional<String> caFile(Instance instance) {
    return requestingFiles(instance).map(files -> files.chain().getParent() + CA_FILE_SUFFIX);
  }

  /**
   * Returns the CAs in {@link #caFile}, or {@link ReportedCas#NONE} if there is no such file.
   *
   * @throws PluginException if the file can't be read
   */
  public static ReportedCas peerCas(Instance instance) {
    Optional<String> file = caFile(instance);
    try {
      return file.isEmpty()
          ? ReportedCas.NONE
          : new ReportedCas(X509Certificates.readPem(Path.of(file.get())));
    } catch (IOException | CertificateException e) {
      throw PluginException.retryable(
          "Other units can't be verified, because %s has no readable CA."
              .formatted(file.orElseThrow()),
          e);
    }
  }

  private static Optional<CertificateFiles> requestingFiles(Instance instance) {
    return CertificateFiles.of(instance)
        .filter(files -> Files.exists(files.chain().resolveSibling(NodeTls.VERIFY_PEERS)));
  }

  /**
   * Adds the facts. Call it after the server was made to load the current files.
   *
   * @param health has the fact or the advice {@code certificate} if loading failed
   */
  public static Health addFacts(Instance instance, Health health, Instant now) {
    Optional<CertificateFiles> files = requestingFiles(instance);
    if (files.isEmpty()) {
      return health;
    }
    Path chain = files.get().chain();
    Path caFile = chain.resolveSibling("ca.crt");
    Mounted mounted =
        MOUNTED.get(List.of(chain, caFile), () -> readMounted(chain, caFile)).orElse(null);
    if (mounted == null) {
      MOUNTED.invalidate();
      return health;
    }
    Health trusting =
        health.withFact(CAS, mounted.cas()).withFact(CA_FILE, chain.getParent() + CA_FILE_SUFFIX);
    if (mounted.issuer().isEmpty() || !hasLoadedFiles(health)) {
      return trusting;
    }
    Health verifiable = trusting.withFact(ISSUER, mounted.issuer().get());
    return isValid(mounted.chain().getFirst(), now) && isValid(mounted.chain().getLast(), now)
        ? verifiable
        : verifiable.withFact(EXPIRED, "true");
  }

  private static Optional<Mounted> readMounted(Path chain, Path caFile) {
    try {
      var cas = new ReportedCas(X509Certificates.readPem(caFile));
      X509Certificate own = X509Certificates.readPem(chain).getFirst();
      Optional<X509Certificate> issuer = cas.findIssuer(own);
      return Optional.of(
          new Mounted(
              cas.encode(),
              issuer.map(ca -> new ReportedCas(List.of(ca)).encode()),
              issuer.map(ca -> List.of(own, ca)).orElse(List.of(own))));
    } catch (IOException | CertificateException e) {
      return Optional.empty();
    }
  }

  private static boolean hasLoadedFiles(Health health) {
    return health.ready()
        && !health.facts().containsKey("certificate")
        && !health.facts().containsKey(Health.ADVICE + "certificate");
  }

  private static boolean isValid(X509Certificate certificate, Instant now) {
    return !now.isBefore(certificate.getNotBefore().toInstant())
        && now.isBefore(certificate.getNotAfter().toInstant());
  }
}
