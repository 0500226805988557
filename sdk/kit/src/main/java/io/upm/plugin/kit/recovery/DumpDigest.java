package io.upm.plugin.kit.recovery;

import io.upm.spi.store.StoredObject;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The SHA-256 of all that a load reads from a dump's manifest. */
final class DumpDigest {
  private DumpDigest() {}

  static String of(Map<String, String> position, List<StoredObject> objects) {
    String text =
        Stream.concat(
                new TreeMap<>(position)
                    .entrySet().stream().flatMap(one -> Stream.of(one.getKey(), one.getValue())),
                objects.stream().flatMap(one -> Stream.of(one.key(), one.sha256())))
            .map(value -> value.length() + ":" + value)
            .collect(Collectors.joining("", position.size() + ";", ""));
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("Every Java runtime has SHA-256.", e);
    }
  }
}
