package io.upm.runtime.pki;

import io.upm.api.Names;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.util.IPAddress;

/**
 * The CA of one UnitSet, which issues the certificate that its engine presents to clients and
 * peers.
 */
public final class ServerCa {
  private static final Pattern DNS_NAME =
      Pattern.compile(
          "(\\*\\.)?([a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?\\.)*[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
  private static final int MAX_NAME_LENGTH = 253;

  /** The key with the part of {@code ca.crt} that is from other sets. */
  private static final String PEER_CAS = "peer-ca.crt";

  private static final Pattern CERTIFICATE =
      Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

  private final InMemoryCa ca;
  private final InstantSource clock;

  /**
   * Reads the values of {@link #newRoot}.
   *
   * @throws IllegalArgumentException if one is missing or malformed
   */
  public ServerCa(Map<String, String> root, InstantSource clock) {
    this.clock = clock;
    this.ca =
        new InMemoryCa(
            new InMemoryCa.Root(
                Pem.certificate(root.getOrDefault(Names.KEY_CERTIFICATE, "")),
                Pem.key(root.getOrDefault(Names.KEY_PRIVATE_KEY, ""))),
            CaRotation.alsoTrusted(root),
            clock);
  }

  public static Map<String, String> newRoot(Instant now) {
    InMemoryCa.Root root = InMemoryCa.newRoot(now);
    return Map.of(
        Names.KEY_CERTIFICATE,
        Pem.write(root.certificate()),
        Names.KEY_PRIVATE_KEY,
        Pem.write(root.key()));
  }

  /** Whether a certificate can have this DNS name or IP address. */
  public static boolean isValidName(String name) {
    String normalized = normalize(name);
    return IPAddress.isValid(normalized)
        || (normalized.length() <= MAX_NAME_LENGTH && DNS_NAME.matcher(normalized).matches());
  }

  public String certificate() {
    return ca.caCertificatePem();
  }

  /** Returns the values of a Secret with a certificate for these DNS names and IP addresses. */
  public Map<String, String> issue(String commonName, List<String> names) {
    // The units are also each other's clients.
    IssuedCertificate issued =
        ca.issue(
            new InMemoryCa.Leaf(
                commonName,
                generalNames(names),
                List.of(KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth)));
    return Map.of(
        Names.KEY_CERTIFICATE,
        issued.certificate(),
        Names.KEY_PRIVATE_KEY,
        issued.privateKey(),
        Names.KEY_CA_CERTIFICATE,
        certificate());
  }

  /**
   * Returns the values of a Secret that also trusts the CAs of other sets.
   *
   * @param peerCas those CAs in PEM; if they are unknown, the stored ones stay
   */
  public Map<String, String> withPeerCas(
      Map<String, String> issued, Optional<String> peerCas, Map<String, String> stored) {
    var values = new TreeMap<>(issued);
    peerCas
        .map(ServerCa::distinctCertificates)
        .or(() -> Optional.ofNullable(stored.get(PEER_CAS)))
        .ifPresent(others -> values.put(PEER_CAS, others));
    values.put(Names.KEY_CA_CERTIFICATE, trustedBy(values));
    return values;
  }

  /** Returns the content of {@code ca.crt} for a Secret with these values. */
  public String trustedBy(Map<String, String> issued) {
    return certificate() + issued.getOrDefault(PEER_CAS, "");
  }

  /** A user's file may have other text, which would keep a server from loading the CAs. */
  private static String distinctCertificates(String pem) {
    return CERTIFICATE
        .matcher(pem)
        .results()
        .map(block -> block.group() + "\n")
        .distinct()
        .collect(Collectors.joining());
  }

  /** Whether the values are from this CA, and not due for renewal. */
  public boolean isCurrent(Map<String, String> issued) {
    return trustedBy(issued).equals(issued.get(Names.KEY_CA_CERTIFICATE))
        && issued.containsKey(Names.KEY_PRIVATE_KEY)
        && leaf(issued)
            .filter(leaf -> clock.instant().isBefore(InMemoryCa.renewAfter(leaf)))
            .isPresent();
  }

  /** Whether the certificate in the values has exactly these names. */
  public static boolean hasNames(Map<String, String> issued, List<String> names) {
    return leaf(issued)
        .map(leaf -> leaf.getExtensionValue(Extension.subjectAlternativeName.getId()))
        .map(extension ->
            GeneralNames.getInstance(ASN1OctetString.getInstance(extension).getOctets()))
        .filter(actual -> List.of(actual.getNames()).equals(generalNames(names)))
        .isPresent();
  }

  private static Optional<X509Certificate> leaf(Map<String, String> issued) {
    try {
      return Optional.ofNullable(issued.get(Names.KEY_CERTIFICATE)).map(Pem::certificate);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static List<GeneralName> generalNames(List<String> names) {
    return names.stream()
        .filter(ServerCa::isValidName)
        .map(ServerCa::normalize)
        .distinct()
        .map(name ->
            new GeneralName(
                IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name))
        .toList();
  }

  private static String normalize(String name) {
    return name.strip().toLowerCase(Locale.ROOT);
  }
}
