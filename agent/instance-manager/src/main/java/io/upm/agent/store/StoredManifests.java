package io.upm.agent.store;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.spi.PluginException;
import io.upm.spi.store.BackupManifest;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Converts backup manifests to and from human-readable JSON. */
final class StoredManifests {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(SerializationFeature.INDENT_OUTPUT)
          // A newer version may write more fields.
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private StoredManifests() {}

  static byte[] write(BackupManifest manifest) {
    try {
      return JSON.writeValueAsBytes(manifest);
    } catch (JsonProcessingException e) {
      throw PluginException.internal("cannot serialize the manifest", e);
    }
  }

  static BackupManifest read(String key, byte @Nullable [] content) {
    BackupManifest manifest;
    try {
      manifest = JSON.readValue(content == null ? new byte[0] : content, BackupManifest.class);
    } catch (IOException e) {
      throw PluginException.user(damaged(key), e);
    }
    if (manifest == null) {
      throw PluginException.user(damaged(key));
    }
    if (manifest.format() != BackupManifest.FORMAT) {
      throw PluginException.user(
          "%s has format %d; this version reads %d"
              .formatted(key, manifest.format(), BackupManifest.FORMAT));
    }
    return manifest;
  }

  private static String damaged(String key) {
    return key
        + " is damaged: it is not a valid manifest. Put back its original version, or delete it.";
  }
}
