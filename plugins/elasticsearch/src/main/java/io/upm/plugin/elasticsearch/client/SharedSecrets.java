package io.upm.plugin.elasticsearch.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.spi.Password;
import io.upm.spi.PluginException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Distributes a secret from one agent to the agents of all nodes, in all UnitSets of the cluster.
 *
 * <p>The keystore and the file realm are local to a node, but an action runs in only one Pod. So
 * the action stores the secret in the cluster's metadata, encrypted with a key that only the
 * cluster's Pods have.
 */
public record SharedSecrets(ClusterSettings settings, Password token) {
  /** Entries of this kind contain secure settings, in base64. */
  public static final String KEYSTORE = "keystore";

  /** Entries of this kind contain the name, password hash and roles of a user of the file realm. */
  public static final String USER = "user";

  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  public static SharedSecrets of(LocalServer server) {
    return new SharedSecrets(new ClusterSettings(server.connect()), server.identity().token());
  }

  /**
   * Returns the entries of a kind by name. It skips those that can't be decrypted, such as entries
   * that were restored from another cluster.
   */
  public SortedMap<String, Map<String, String>> decode(
      String kind, Map<String, String> clusterSettings) {
    var entries = new TreeMap<String, Map<String, String>>();
    clusterSettings.forEach((name, value) -> {
      if (name.startsWith(prefix(kind))) {
        decrypt(name, value)
            .ifPresent(entry -> entries.put(name.substring(prefix(kind).length()), entry));
      }
    });
    return entries;
  }

  /**
   * Works like {@link #decode}, but keeps the known value of an entry that can't be decrypted
   * because the CA and its token were replaced since.
   */
  public SortedMap<String, Map<String, String>> decodeOrKeep(
      String kind, Map<String, String> clusterSettings, Map<String, Map<String, String>> known) {
    var entries = new TreeMap<>(known);
    entries.keySet().removeIf(name -> !clusterSettings.containsKey(prefix(kind) + name));
    entries.putAll(decode(kind, clusterSettings));
    return entries;
  }

  public SortedMap<String, Map<String, String>> read(String kind) {
    return decode(kind, settings.read());
  }

  public void publish(String kind, String name, Map<String, String> entry) {
    if (!entry.equals(read(kind).get(name))) {
      settings.set(prefix(kind) + name, encrypt(prefix(kind) + name, entry));
    }
  }

  public void remove(String kind, String name) {
    settings.set(prefix(kind) + name, "");
  }

  private static String prefix(String kind) {
    return "cluster.metadata.upm." + kind + ".";
  }

  String encrypt(String setting, Map<String, String> entry) {
    var nonce = new byte[NONCE_BYTES];
    new SecureRandom().nextBytes(nonce);
    try {
      byte[] ciphertext =
          cipher(Cipher.ENCRYPT_MODE, setting, nonce)
              .doFinal(JsonValue.write(entry).getBytes(UTF_8));
      return Base64.getEncoder()
          .encodeToString(
              ByteBuffer.allocate(NONCE_BYTES + ciphertext.length)
                  .put(nonce)
                  .put(ciphertext)
                  .array());
    } catch (GeneralSecurityException e) {
      throw PluginException.internal("AES-GCM is not available.", e);
    }
  }

  private Optional<Map<String, String>> decrypt(String setting, String value) {
    try {
      byte[] bytes = Base64.getDecoder().decode(value);
      byte[] plain =
          cipher(Cipher.DECRYPT_MODE, setting, Arrays.copyOf(bytes, NONCE_BYTES))
              .doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES);
      return Optional.of(JsonValue.parse(new String(plain, UTF_8)).flatten());
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private Cipher cipher(int mode, String setting, byte[] nonce) throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(Sha256.of(("shared secrets " + token.reveal()).getBytes(UTF_8)), "AES"),
        new GCMParameterSpec(TAG_BITS, nonce));
    cipher.updateAAD(setting.getBytes(UTF_8));
    return cipher;
  }
}
