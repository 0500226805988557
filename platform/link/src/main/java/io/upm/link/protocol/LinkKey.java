package io.upm.link.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Base64;

/** The Ed25519 key with which a link proves who it is. */
public final class LinkKey {
  private static final String ALGORITHM = "Ed25519";

  /** Keeps a signature from being valid for any other purpose. */
  private static final String CONTEXT = "upm-link challenge\n";

  private final String publicKey;
  private final PrivateKey privateKey;

  private LinkKey(String publicKey, PrivateKey privateKey) {
    this.publicKey = publicKey;
    this.privateKey = privateKey;
  }

  /** Returns a new key as text: the public and the private part in Base64, with a dot between. */
  public static String generate() {
    try {
      KeyPair pair = KeyPairGenerator.getInstance(ALGORITHM).generateKeyPair();
      return encode(pair.getPublic().getEncoded()) + "." + encode(pair.getPrivate().getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("This Java runtime has no " + ALGORITHM, e);
    }
  }

  /**
   * Reads a text of {@link #generate}.
   *
   * @throws IllegalArgumentException if it is not such a text
   */
  public static LinkKey parse(String text) {
    int dot = text.indexOf('.');
    try {
      return new LinkKey(
          text.substring(0, Math.max(0, dot)),
          KeyFactory.getInstance(ALGORITHM)
              .generatePrivate(new PKCS8EncodedKeySpec(decode(text.substring(dot + 1)))));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "The link's key is damaged. Get a new join token, and run \"upm cluster join\".", e);
    }
  }

  public String publicKey() {
    return publicKey;
  }

  public String sign(String nonce) {
    try {
      Signature signer = Signature.getInstance(ALGORITHM);
      signer.initSign(privateKey);
      signer.update((CONTEXT + nonce).getBytes(UTF_8));
      return encode(signer.sign());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("The link's key can't sign.", e);
    }
  }

  /** Whether the owner of the public key has signed the nonce. */
  public static boolean verifies(String publicKey, String nonce, String signature) {
    try {
      Signature verifier = Signature.getInstance(ALGORITHM);
      verifier.initVerify(
          KeyFactory.getInstance(ALGORITHM)
              .generatePublic(new X509EncodedKeySpec(decode(publicKey))));
      verifier.update((CONTEXT + nonce).getBytes(UTF_8));
      return verifier.verify(decode(signature));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return false;
    }
  }

  private static String encode(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static byte[] decode(String text) {
    return Base64.getDecoder().decode(text);
  }
}
