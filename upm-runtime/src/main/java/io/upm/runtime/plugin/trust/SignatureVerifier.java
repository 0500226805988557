package io.upm.runtime.plugin.trust;

import io.upm.api.PluginPackageSpec.SignaturePolicy;
import io.upm.host.archive.TckEvidence;
import io.upm.runtime.plugin.source.DesiredBuild;
import io.upm.runtime.plugin.source.PluginRejectedException;
import io.upm.runtime.plugin.source.PluginRejectedException.Reason;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.security.Signature;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Verifies detached signatures of archives: Ed25519, or ECDSA with P-256 and SHA-256, in base64 or
 * raw.
 */
public final class SignatureVerifier {
  private final Map<String, PublicKey> trusted;

  /**
   * @param trusted the trusted keys, by name
   */
  public SignatureVerifier(Map<String, PublicKey> trusted) {
    this.trusted = new TreeMap<>(trusted);
  }

  /**
   * Verifies an archive according to the build's signature policy.
   *
   * @return name of the key that signed it; empty if no signature was verified
   */
  public Optional<String> check(DesiredBuild desired, Path zip, Optional<byte[]> signature)
      throws IOException, PluginRejectedException {
    if (desired.policy() == SignaturePolicy.NONE) {
      return Optional.empty();
    }
    if (signature.isEmpty()) {
      if (desired.policy() == SignaturePolicy.REQUIRED) {
        throw new PluginRejectedException(
            Reason.NOT_SIGNED,
            "version %s at %s has no signature, and the policy is Required; sign it with a trusted key"
                .formatted(desired.version(), desired.source().text()));
      }
      return Optional.empty();
    }
    if (trusted.isEmpty() && desired.policy() == SignaturePolicy.IF_PRESENT) {
      return Optional.empty();
    }
    byte[] raw = raw(signature.get());
    for (Map.Entry<String, PublicKey> key : trusted.entrySet()) {
      if (verifies(key.getValue(), zip, raw)) {
        return Optional.of(key.getKey());
      }
    }
    throw new PluginRejectedException(
        Reason.SIGNATURE_INVALID,
        ("the signature of version %s at %s matches none of the keys that the"
                + " runtime trusts: %s")
            .formatted(
                desired.version(),
                desired.source().text(),
                trusted.isEmpty() ? "there are none" : String.join(", ", trusted.keySet())));
  }

  /** Returns whether a trusted key signed the content. Returns true if no key is configured. */
  boolean isTrusted(TckEvidence.Signed signed) {
    byte[] raw = raw(signed.signature());
    return trusted.isEmpty()
        || trusted.values().stream().anyMatch(key -> verifies(key, signed.content(), raw));
  }

  private static boolean verifies(PublicKey key, byte[] content, byte[] signature) {
    try {
      Signature verifier = verifier(key);
      verifier.update(content);
      return verifier.verify(signature);
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static Signature verifier(PublicKey key) throws GeneralSecurityException {
    Signature verifier =
        Signature.getInstance(key.getAlgorithm().equals("EC") ? "SHA256withECDSA" : "Ed25519");
    verifier.initVerify(key);
    return verifier;
  }

  private static byte[] raw(byte[] signature) {
    String text = new String(signature, StandardCharsets.ISO_8859_1).strip();
    if (text.matches("[A-Za-z0-9+/]+={0,2}")) {
      try {
        return Base64.getDecoder().decode(text);
      } catch (IllegalArgumentException e) {
        // The signature is not base64.
        return signature;
      }
    }
    return signature;
  }

  private static boolean verifies(PublicKey key, Path zip, byte[] signature) throws IOException {
    try (InputStream in = Files.newInputStream(zip)) {
      Signature verifier = verifier(key);
      var buffer = new byte[64 << 10];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        verifier.update(buffer, 0, read);
      }
      return verifier.verify(signature);
    } catch (GeneralSecurityException e) {
      // The signature is malformed for this algorithm.
      return false;
    }
  }
}
