package io.upm.runtime.plugin.source;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.api.PluginPackageSpec.SignaturePolicy;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.interfaces.ECPublicKey;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What an installation trusts when it fetches plugins.
 *
 * @param signaturePolicy the minimum policy for signatures
 * @param tckPolicy the policy for TCK reports
 * @param keys trusted signing keys, by name
 * @param authorities CAs to trust in addition to the JVM's
 * @param unencryptedRegistries host and port of registries that are accessed without TLS
 * @param policyOfInstalledBuilds replaces {@code signaturePolicy} for a build that a Plugin's
 *     status already lists without a signer
 */
public record PluginTrust(
    SignaturePolicy signaturePolicy,
    TckPolicy tckPolicy,
    Map<String, PublicKey> keys,
    List<Certificate> authorities,
    Set<String> unencryptedRegistries,
    SignaturePolicy policyOfInstalledBuilds) {
  public static final PluginTrust DEFAULT =
      new PluginTrust(
          SignaturePolicy.IF_PRESENT, TckPolicy.IF_PRESENT, Map.of(), List.of(), Set.of());

  /** The size that identifies curve P-256. */
  private static final int P256_BITS = 256;

  public PluginTrust {
    keys = Map.copyOf(keys);
    authorities = List.copyOf(authorities);
    unencryptedRegistries = Set.copyOf(unencryptedRegistries);
  }

  /** Creates settings whose signature policy also applies to installed builds. */
  public PluginTrust(
      SignaturePolicy signaturePolicy,
      TckPolicy tckPolicy,
      Map<String, PublicKey> keys,
      List<Certificate> authorities,
      Set<String> unencryptedRegistries) {
    this(signaturePolicy, tckPolicy, keys, authorities, unencryptedRegistries, signaturePolicy);
  }

  /** The file's format. */
  private record Document(
      @JsonProperty("signaturePolicy") @Nullable SignaturePolicy signaturePolicy,
      @JsonProperty("tckPolicy") @Nullable TckPolicy tckPolicy,
      @JsonProperty("trustedKeys") @Nullable List<Key> trustedKeys,
      @JsonProperty("authorities") @Nullable String authorities,
      @JsonProperty("unencryptedRegistries") @Nullable Set<String> unencryptedRegistries) {}

  private record Key(
      @JsonProperty("name") String name, @JsonProperty("publicKey") String publicKey) {}

  /**
   * Reads {@code {"signaturePolicy": "Required", "tckPolicy": "Required", "trustedKeys": [{"name":
   * "…", "publicKey": "<PEM>"}], "authorities": "<PEM>", "unencryptedRegistries": ["host:port"]}}.
   * A missing file gives the defaults.
   *
   * @throws IllegalArgumentException if the file has another format
   */
  public static PluginTrust read(Path file) {
    if (!Files.exists(file)) {
      return DEFAULT;
    }
    try {
      return parse(Files.readString(file));
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "%s does not contain valid plugin settings: %s".formatted(file, e.getOriginalMessage()),
          e);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the plugin settings in " + file, e);
    }
  }

  /**
   * Parses the content of such a file. Without a signature policy, a trusted key makes signatures
   * required. Installed builds are then exempt, so that their databases keep their failover.
   */
  public static PluginTrust parse(String json) throws JsonProcessingException {
    Document document = new JsonMapper().readValue(json, Document.class);
    var keys = new TreeMap<String, PublicKey>();
    for (Key key : Optional.ofNullable(document.trustedKeys()).orElse(List.of())) {
      keys.put(key.name(), publicKey(key.name(), key.publicKey()));
    }
    Optional<SignaturePolicy> stated = Optional.ofNullable(document.signaturePolicy());
    return new PluginTrust(
        stated.orElse(keys.isEmpty() ? SignaturePolicy.IF_PRESENT : SignaturePolicy.REQUIRED),
        Optional.ofNullable(document.tckPolicy()).orElse(TckPolicy.IF_PRESENT),
        keys,
        certificates(Optional.ofNullable(document.authorities()).orElse("")),
        Optional.ofNullable(document.unencryptedRegistries()).orElse(Set.of()),
        stated.orElse(SignaturePolicy.IF_PRESENT));
  }

  /**
   * Parses a public key in PEM.
   *
   * @throws IllegalArgumentException unless it is an Ed25519 or ECDSA P-256 key
   */
  public static PublicKey publicKey(String name, String pem) {
    return key("Ed25519", pem)
        .or(() ->
            key("EC", pem)
                .filter(ECPublicKey.class::isInstance)
                .filter(key -> ((ECPublicKey) key).getParams().getOrder().bitLength() == P256_BITS))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "trusted key \"%s\" is not an Ed25519 or ECDSA P-256 public key in PEM"
                    .formatted(name)));
  }

  private static Optional<PublicKey> key(String algorithm, String pem) {
    String base64 = pem.replaceAll("-----[A-Z ]+-----", "").replaceAll("\\s", "");
    try {
      return Optional.of(
          KeyFactory.getInstance(algorithm)
              .generatePublic(new X509EncodedKeySpec(Base64.getDecoder().decode(base64))));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static List<Certificate> certificates(String pem) {
    if (pem.isBlank()) {
      return List.of();
    }
    try {
      return List.copyOf(
          CertificateFactory.getInstance("X.509")
              .generateCertificates(
                  new ByteArrayInputStream(pem.getBytes(StandardCharsets.US_ASCII))));
    } catch (CertificateException e) {
      throw new IllegalArgumentException("authorities must contain certificates in PEM", e);
    }
  }
}
