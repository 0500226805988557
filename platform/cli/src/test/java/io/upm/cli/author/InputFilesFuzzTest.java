package io.upm.cli.author;

import io.upm.cli.command.ManifestFile;
import io.upm.cli.support.CliException;
import io.upm.testkit.fuzz.Fuzzer;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class InputFilesFuzzTest {

  @Test
  void manifests() {
    var aliases = new StringBuilder("a0: &a0 [x, x]\n");
    for (int level = 1; level < 23; level++) {
      aliases.append("a%1$d: &a%1$d [*a%2$d, *a%2$d]\n".formatted(level, level - 1));
    }
    Fuzzer.of(
            "apiVersion: v1\nkind: UnitSet\nmetadata: &m {name: a, labels: {b: !!str 1}}\nspec:\n  <<: *m\n  at: 12:30\n  list: [0x1f, 1.5e3, ~, yes, 2027-01-02]\n  text: |\n    c\n---\n",
            "{\"kind\": \"List\", \"items\": [{\"apiVersion\": \"v1\", \"kind\": \"A\", \"metadata\": {\"name\": \"\\u0061\"}}]}")
        .including(
            aliases.toString(),
            "&a [*a]",
            "a: !!map b",
            "a: !!str [b]",
            "a: !!int ''",
            "a: !!bool x")
        .mayThrow(CliException.class)
        .runWithText(text -> ManifestFile.read("a.yaml", text));
  }

  @Test
  void assemblies() {
    Fuzzer.of(
            "plugins:\n- clay\n- {id: a, version: 1.0.0, source: 'oci://r.example.com/a', pullSecret: b}\npublish: https://example.com/c\ntrust: {unencryptedRegistries: [d]}\n")
        .mayThrow(CliException.class)
        .runWithText(
            text -> AssemblyFile.parse("upm.yaml", text, new TreeMap<>(Map.of("clay", "0.3.0"))));
  }
}
