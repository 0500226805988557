package io.upm.cli.change;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.upm.api.Names;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.operation.DeclaredName;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** An object that {@code upm create} writes. It has only the fields that a person would write. */
record Manifest(String apiVersion, String kind, String name, ObjectNode spec) {
  private static final int MAX_SET_NAME_LENGTH = 50;

  static Manifest unitSet(String name, ObjectNode spec) {
    return new Manifest(Names.API_VERSION, "UnitSet", name, spec);
  }

  static Manifest database(String set, String database, String owner) {
    return new Manifest(
        Names.GROUP + "/" + Names.PROVISION_VERSION,
        "Database",
        DeclaredName.of(set, database),
        JsonNodeFactory.instance
            .objectNode()
            .put("unitSet", set)
            .put("name", database)
            .put("owner", owner));
  }

  /** Checks the name of a new UnitSet, so that a dry run prints nothing that would be refused. */
  static String requireValidName(@Nullable String name) {
    if (name == null) {
      throw new CliException(ExitCodes.USAGE, "Missing required parameter: 'NAME'");
    }
    if (!name.matches("[a-z]([-a-z0-9]*[a-z0-9])?") || name.length() > MAX_SET_NAME_LENGTH) {
      throw new CliException(
          ExitCodes.USAGE,
          "NAME: \"%s\" is not allowed: use at most %d lower-case letters, digits and dashes, starting with a letter and not ending with a dash"
              .formatted(name, MAX_SET_NAME_LENGTH));
    }
    return name;
  }

  ObjectNode tree(Optional<String> namespace) {
    ObjectNode tree =
        JsonNodeFactory.instance.objectNode().put("apiVersion", apiVersion).put("kind", kind);
    ObjectNode metadata = tree.putObject("metadata").put("name", name);
    namespace.ifPresent(value -> metadata.put("namespace", value));
    tree.set("spec", spec);
    return tree;
  }

  /** Quotes only the strings that YAML would read as something else, such as a version. */
  String yaml(Optional<String> namespace) {
    var style = new DumperOptions();
    style.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    return new Yaml(style).dump(new JsonMapper().convertValue(tree(namespace), Object.class));
  }

  Resource<GenericKubernetesResource> in(KubernetesClient client, String namespace) {
    return client.resource(
        Serialization.unmarshal(
            tree(Optional.of(namespace)).toString(), GenericKubernetesResource.class));
  }
}
