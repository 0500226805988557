package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.upm.api.Names;
import io.upm.hub.api.HubJson;
import io.upm.hub.recorded.DirectApiServer;
import io.upm.hub.recorded.RecordedStandbys;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Plays the runtime on the recorded cluster: it reports all that was requested as carried out. */
record PlayedOperator(DirectApiServer server) {
  private static final List<String> PROJECTS = List.of("shop", "sandbox");

  /**
   * @param reference {@code PLURAL[/NAME]}
   */
  static String pathOf(String project, String reference) {
    String api =
        switch (reference.split("/", -1)[0]) {
          case "pods", "secrets", "persistentvolumeclaims" -> "/api/v1";
          case "unitsets", "units" -> "/apis/upm.syntropycloud.io/v1alpha2";
          default -> "/apis/upm.syntropycloud.io/v1alpha1";
        };
    return api + (project.isEmpty() ? "" : "/namespaces/" + project) + "/" + reference;
  }

  JsonNode get(String project, String reference) {
    return server.get(pathOf(project, reference)).orThrow();
  }

  List<JsonNode> list(String project, String plural) {
    return get(project, plural).path("items").valueStream().toList();
  }

  /** Sends a merge patch, in which single quotes stand for double quotes. */
  void patch(String project, String reference, String patch) {
    server.patch(pathOf(project, reference), patch.replace('\'', '"')).orThrow();
  }

  void reconcile() {
    JsonNode backup = get("shop", "backups/orders-before-migration").path("status");
    for (String project : PROJECTS) {
      for (JsonNode one : unobserved(project, "backups")) {
        ObjectNode status = backup.deepCopy();
        status.putObject("trial").put("phase", "Succeeded").put("passed", true);
        report(project, "backups", one, status);
      }
      list(project, "unitsets").stream()
          .filter(set -> !project.equals("shop") || name(set).startsWith("orders"))
          .forEach(set -> reconcileSet(project, set));
      finishCalls(project);
      for (String plural : List.of("databases", "databaseusers", "postgresreplications")) {
        unobserved(project, plural).forEach(one -> report(project, plural, one, ready(plural)));
      }
    }
    new RecordedStandbys(server).reconcile();
    for (JsonNode plugin : unobserved("", "plugins")) {
      report("", "plugins", plugin, ready("plugins").set("version", plugin.at("/spec/version")));
    }
  }

  void finishCalls(String project) {
    for (JsonNode call : unobserved(project, "grpccalls")) {
      ObjectNode status = HubJson.object().put("phase", "Succeeded");
      status.putObject("values").put("until", "0/7000060");
      report(project, "grpccalls", call, status);
    }
  }

  private void reconcileSet(String project, JsonNode set) {
    if (server.get(pathOf(project, "units/" + name(set) + "-0")).status() == 404) {
      createUnits(project, set);
    }
    String restart = set.at("/metadata/annotations").path(Names.ANNOTATION_RESTART).asText("");
    for (int index = 0; index < set.at("/spec/units").asInt(); index++) {
      String name = name(set) + "-" + index;
      ObjectNode patch = HubJson.object();
      patch
          .withObject("/metadata/annotations")
          .put(Names.ANNOTATION_ENGINE_VERSION, set.at("/spec/version").asText("17.10"));
      if (!restart.isEmpty()) {
        ObjectNode template = patch.withObject("/spec/template");
        template.withObject("/metadata/annotations").put(Names.ANNOTATION_RESTART, restart);
        patch(project, "pods/" + name, template.toString());
      }
      JsonNode unit = server.patch(pathOf(project, "units/" + name), patch.toString()).orThrow();
      if (!isObserved(unit)) {
        boolean runs = unit.at("/spec/startup").asBoolean(true);
        ObjectNode status = get("shop", "units/orders-0").path("status").deepCopy();
        status.remove(List.of("role", "persistentVolumeClaim"));
        report(project, "units", unit, status.put("processState", runs ? "running" : "stopped"));
      }
    }
    if (set.at("/spec/hibernate").asBoolean() && set.path("spec").has("standbyOf")) {
      list(project, "pods").stream()
          .filter(pod -> name(pod).startsWith(name(set) + "-"))
          .forEach(pod -> server.delete(pathOf(project, "pods/" + name(pod))));
    }
    if (!isObserved(set)) {
      ObjectNode status = get("shop", "unitsets/orders").path("status").deepCopy();
      report(project, "unitsets", set, status.retain("conditions", "state"));
    }
  }

  private void createUnits(String project, JsonNode set) {
    for (int index = 0; index < set.at("/spec/units").asInt(); index++) {
      String name = name(set) + "-" + index;
      ObjectNode unit = child(set, "upm.syntropycloud.io/v1alpha2", "Unit", name);
      unit.withObject("/metadata/labels").put("unit-operator/unit.sn", String.valueOf(index));
      unit.set("spec", get("shop", "units/orders-0").path("spec"));
      unit.withObject("/spec").put("startup", true);
      server.post(pathOf(project, "units"), unit).orThrow();
      ObjectNode pod = child(set, "v1", "Pod", name);
      pod.withArray("/spec/containers").addObject().put("name", "engine").put("image", "engine");
      server.post(pathOf(project, "pods"), pod).orThrow();
      patch(
          project,
          "pods/" + name + "/status",
          "{'status':{'phase':'Running','conditions':[{'type':'Ready','status':'True'}]}}");
    }
    ObjectNode call = child(set, "upm.syntropycloud.io/v1alpha1", "GrpcCall", name(set) + "-load");
    call.withObject("/metadata/labels").put(Names.LABEL_RESTORES, name(set) + "-0");
    call.putObject("spec")
        .put("targetUnit", name(set) + "-0")
        .put("type", "postgresql")
        .put("action", "restore")
        .putObject("parameters")
        .put("until", set.at("/spec/restoreFrom/parameters/until").asText("latest"));
    server.post(pathOf(project, "grpccalls"), call).orThrow();
  }

  private static ObjectNode child(JsonNode set, String apiVersion, String kind, String name) {
    ObjectNode child = HubJson.object().put("apiVersion", apiVersion).put("kind", kind);
    ObjectNode metadata = child.putObject("metadata").put("name", name);
    metadata.putObject("labels").put(Names.LABEL_SET, name(set)).put(Names.LABEL_UNIT, name);
    metadata
        .putArray("ownerReferences")
        .addObject()
        .put("apiVersion", "upm.syntropycloud.io/v1alpha2")
        .put("kind", "UnitSet")
        .put("name", name(set))
        .put("uid", set.at("/metadata/uid").asText())
        .put("controller", true);
    return child;
  }

  private static ObjectNode ready(String plural) {
    ObjectNode status = HubJson.object();
    status
        .putArray("conditions")
        .addObject()
        .put("type", plural.endsWith("replications") ? "TopologyReady" : "Ready")
        .put("status", "True")
        .put("reason", "Applied")
        .put("message", "it is applied")
        .put("lastTransitionTime", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
    return status;
  }

  private void report(String project, String plural, JsonNode object, ObjectNode status) {
    JsonNode generation = object.at("/metadata/generation");
    status.set("observedGeneration", generation);
    status
        .path("conditions")
        .forEach(one -> ((ObjectNode) one).set("observedGeneration", generation));
    server
        .patch(
            pathOf(project, "%s/%s/status".formatted(plural, name(object))),
            HubJson.object().set("status", status).toString())
        .orThrow();
  }

  private List<JsonNode> unobserved(String project, String plural) {
    return list(project, plural).stream().filter(object -> !isObserved(object)).toList();
  }

  private static boolean isObserved(JsonNode object) {
    return object.at("/status/observedGeneration").equals(object.at("/metadata/generation"));
  }

  static String name(JsonNode object) {
    return object.at("/metadata/name").asText();
  }
}
