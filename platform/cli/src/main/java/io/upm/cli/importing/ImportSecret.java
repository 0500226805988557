package io.upm.cli.importing;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.upm.api.Names;
import io.upm.api.UnitSet;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The Secret that holds a running import's source and password, so that later commands need
 * neither. It has no side effects.
 */
final class ImportSecret {
  static final String PASSWORD = "password";
  static final String CA = "ca.crt";
  static final String ID = "id";
  static final String TRUST_OWNERS = "trustOwners";
  static final String OMIT = "omit";

  /** An import that the tool of 0.4.0 has started lacks this key, and keeps its TLS mode. */
  static final String VERIFIES_BY_DEFAULT = "verifiesByDefault";

  /** These keys are parameters of the actions. */
  private static final List<String> PARAMETERS =
      List.of(ID, "host", "port", "user", "database", "targetDatabase", "tls", TRUST_OWNERS, OMIT);

  private ImportSecret() {}

  static String name(UnitSet set) {
    return Names.importSecret(set.getMetadata().getName());
  }

  /** Builds a Secret that is deleted with the UnitSet. Empty values are omitted. */
  static Secret build(UnitSet set, String name, Map<String, String> values) {
    var data = new TreeMap<String, String>();
    values.forEach((key, value) -> {
      if (!value.isEmpty()) {
        data.put(key, encode(value));
      }
    });
    return new SecretBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(set.getMetadata().getNamespace())
        .withOwnerReferences(owner(set))
        .endMetadata()
        .withData(data)
        .build();
  }

  static OwnerReference owner(UnitSet set) {
    return new OwnerReferenceBuilder()
        .withApiVersion(set.getApiVersion())
        .withKind(set.getKind())
        .withName(set.getMetadata().getName())
        .withUid(set.getMetadata().getUid())
        .build();
  }

  static String encode(String value) {
    return Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8));
  }

  /** Returns the value of a key, or the empty string. */
  static String value(Secret secret, String key) {
    return new String(
        Base64.getDecoder().decode(secret.getData().getOrDefault(key, "")), StandardCharsets.UTF_8);
  }

  /** Returns the parameters that every action of the import gets. */
  static ObjectNode parameters(Secret secret) {
    ObjectNode parameters = JsonNodeFactory.instance.objectNode();
    for (String key : PARAMETERS) {
      String value = value(secret, key);
      if (key.equals("port") && value.matches("\\d{1,5}")) {
        parameters.put(key, Integer.parseInt(value));
      } else if (key.equals(TRUST_OWNERS) && !value.isEmpty()) {
        parameters.put(key, Boolean.parseBoolean(value));
      } else if (!value.isEmpty() || key.equals("user")) {
        parameters.put(key, value);
      }
    }
    return parameters;
  }
}
