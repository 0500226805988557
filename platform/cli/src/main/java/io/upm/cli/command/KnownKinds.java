package io.upm.cli.command;

import io.fabric8.kubernetes.api.model.APIResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.api.Names;
import io.upm.cli.command.ManifestFile.Manifest;
import io.upm.cli.support.CliException;
import io.upm.cli.support.ExitCodes;
import io.upm.operations.InstalledKinds;
import io.upm.spi.config.Spelling;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Rejects a manifest whose kind the cluster doesn't serve, and suggests the most similar kind. */
final class KnownKinds {
  private KnownKinds() {}

  /**
   * Checks a manifest.
   *
   * @throws CliException if the cluster doesn't serve its kind in its apiVersion
   */
  static void require(KubernetesClient client, Manifest manifest) {
    Map<String, String> known = served(client, manifest.object().getApiVersion());
    if (known.containsKey(manifest.object().getKind())) {
      return;
    }
    new InstalledKinds(client)
        .all()
        .forEach(
            (kind, context) -> known.putIfAbsent(kind, Names.GROUP + "/" + context.getVersion()));
    served(client, "v1").forEach(known::putIfAbsent);
    throw new CliException(ExitCodes.FAILURE, unknownKindMessage(manifest, known));
  }

  /**
   * Builds the message for an unknown kind.
   *
   * @param known the apiVersion of each kind that can be suggested
   */
  static String unknownKindMessage(Manifest manifest, Map<String, String> known) {
    String kind = manifest.object().getKind();
    Optional<String> nearest = Spelling.meant(kind, known.keySet()).stream().findFirst();
    return "%s: the cluster has no kind \"%s\" in %s. %s"
        .formatted(
            manifest.place(),
            kind,
            manifest.object().getApiVersion(),
            nearest
                .map(one ->
                    "Did you mean kind %s with apiVersion %s?".formatted(one, known.get(one)))
                .orElse("To list its kinds, run: kubectl api-resources"));
  }

  private static Map<String, String> served(KubernetesClient client, String apiVersion) {
    var kinds = new LinkedHashMap<String, String>();
    APIResourceList resources =
        apiVersion.matches("([a-z0-9][a-z0-9.-]*/)?[a-z0-9]+")
            ? client.getApiResources(apiVersion)
            : null;
    if (resources != null) {
      resources.getResources().stream()
          .filter(resource -> !resource.getName().contains("/"))
          .forEach(resource -> kinds.put(resource.getKind(), apiVersion));
    }
    return kinds;
  }
}
