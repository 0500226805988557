package io.upm.acceptance.node.common;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Unique values that are used as secrets, so that a search shows where a secret has leaked.
 *
 * @param values the values, by the name of their secret
 */
record Marks(Map<String, String> values) {
  /** Generates 32 characters for each secret, the maximum length of a replication password. */
  static Marks of(String... secrets) {
    return new Marks(
        Stream.of(secrets)
            .collect(
                Collectors.toMap(
                    secret -> secret, secret -> UUID.randomUUID().toString().replace("-", ""))));
  }

  String of(String secret) {
    return values.get(secret);
  }

  /**
   * Returns the forms to search for: plain text, hexadecimal, and the base64 of the value's middle.
   */
  static List<String> forms(String value) {
    byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
    var forms = new TreeSet<String>();
    forms.add(value);
    forms.add(HexFormat.of().formatHex(bytes));
    forms.add(HexFormat.of().withUpperCase().formatHex(bytes));
    int whole = (bytes.length - 2) / 3 * 3;
    for (int start = 0; start < 3; start++) {
      // Whatever precedes the value, one of three offsets is aligned with a base64 group.
      forms.add(
          Base64.getEncoder().encodeToString(Arrays.copyOfRange(bytes, start, start + whole)));
    }
    return List.copyOf(forms);
  }

  /** Returns the names of the secrets that occur in the text, in any form. */
  List<String> in(String text) {
    return values.entrySet().stream()
        .filter(mark -> forms(mark.getValue()).stream().anyMatch(text::contains))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  /** Like {@link #in(String)}, but for binary data. */
  List<String> in(byte[] bytes) {
    return in(new String(bytes, StandardCharsets.ISO_8859_1));
  }
}
