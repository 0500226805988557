package io.upm.hub.workflows.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.Event;
import io.upm.api.DatabaseUser;
import io.upm.api.Names;
import io.upm.api.Reasons;
import io.upm.hub.api.Caller;
import io.upm.hub.api.HubJson;
import io.upm.hub.fleet.ClusterRoutes;
import io.upm.hub.fleet.ResourcePath;
import io.upm.hub.fleet.UserCluster;
import io.upm.hub.workflows.definition.StepRoutes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads how far the operator has got with a change.
 *
 * @param result has the change's cluster, project, object and {@link WrittenObject}s
 */
record ChangeEffect(StepRoutes routes, JsonNode result) {
  /** The field of a result with the time at which its rollout was last seen to be deferred. */
  static final String LAST_DEFERRED = "lastDeferred";

  /** The field of a result with {@link io.upm.hub.fleet.PlannedChange#goal}. */
  static final String GOAL = "goal";

  WrittenObject.Progress check(Caller caller) {
    List<WrittenObject> written = WrittenObject.allIn(result);
    if (written.isEmpty()) {
      return new WrittenObject.Progress(WrittenObject.State.DONE, "Nothing was changed.");
    }
    routes.requireCluster(text("cluster"), caller);
    var cluster = new UserCluster(routes.fleet().require(text("cluster")), caller);
    // A set that has failed comes first, since its databases and users would wait for ever.
    WrittenObject.Progress ofSet =
        written.stream().anyMatch(WrittenObject::rollsOut)
            ? checkRollout(written, caller)
            : new WrittenObject.Progress(WrittenObject.State.DONE, "The change has taken effect.");
    if (ofSet.state() != WrittenObject.State.DONE
        && ofSet.state() != WrittenObject.State.DEFERRED) {
      return ofSet;
    }
    // An object that is done has a message only if it names the user's next step.
    return written.stream()
        .filter(WrittenObject::isReadBack)
        .flatMap(object -> Stream.concat(Stream.of(object), ownerOf(object, cluster).stream()))
        .map(object -> progressOf(object, cluster))
        .filter(progress -> !progress.equals(WrittenObject.Progress.DONE))
        .findFirst()
        .orElse(ofSet);
  }

  /** A Database or a user is gone after a drop, but also after that has been cancelled. */
  private WrittenObject.Progress progressOf(WrittenObject object, UserCluster cluster) {
    JsonNode live = cluster.findJson(object.path()).orElseGet(HubJson::object);
    if (!object.kind().startsWith("Database") || !object.isGone(live)) {
      return object.progress(live);
    }
    String events =
        "%s?fieldSelector=involvedObject.uid%%3D%s,reason%%3D%s"
            .formatted(
                ResourcePath.of(Event.class).collection(text("project")),
                object.uid(),
                Reasons.NOT_DROPPED);
    return cluster.listJson(events).stream()
        .findFirst()
        .map(event -> object.progressIfNotDropped(event.path("message").asText()))
        .orElseGet(() -> object.progress(live));
  }

  /** Kubernetes deletes a Database's generated owner after it, and until then it can sign in. */
  private Optional<WrittenObject> ownerOf(WrittenObject database, UserCluster cluster) {
    if (!database.isDeletion() || !database.kind().equals("Database")) {
      return Optional.empty();
    }
    String name = Names.owner(database.name());
    String path = ResourcePath.of(DatabaseUser.class).object(text("project"), name);
    return cluster
        .findJson(path)
        .map(user -> user.path("metadata"))
        .filter(
            user -> user.path("ownerReferences").findValuesAsText("uid").contains(database.uid()))
        .map(user ->
            new WrittenObject(
                database.verb(), "DatabaseUser", name, path, user.path("uid").asText(), 0));
  }

  /** The change of a proxy is written to its database's UnitSet. */
  private WrittenObject.Progress checkRollout(List<WrittenObject> written, Caller caller) {
    Optional<WrittenObject> changed =
        written.stream().filter(object -> object.kind().equals("UnitSet")).findFirst();
    String set = changed.map(WrittenObject::name).orElse(text("object"));
    Map<String, String> goal =
        result
            .path(GOAL)
            .propertyStream()
            .collect(Collectors.toMap(Map.Entry::getKey, field -> field.getValue().asText()));
    JsonNode rollout = routes.read(call("GET", "/rollout", Map.of("name", set), goal), caller);
    return changed
        .filter(_ -> result.has(LAST_DEFERRED))
        .map(object -> progressAfterDeferral(rollout, object.generation()))
        .orElseGet(() ->
            new WrittenObject.Progress(
                stateOf(rollout, changed.isPresent()), rollout.path("message").asText()));
  }

  /**
   * Days may pass until the window opens. A pause or a stop in that time still holds the change
   * back, and another change may replace it.
   *
   * @param generation the one that the change gave the set
   */
  static WrittenObject.Progress progressAfterDeferral(JsonNode rollout, long generation) {
    WrittenObject.State state = stateOf(rollout, /* changesSpec= */ true);
    String message = rollout.path("message").asText();
    if (state == WrittenObject.State.DONE && rollout.path("held").asBoolean()) {
      return new WrittenObject.Progress(WrittenObject.State.DEFERRED, message);
    }
    return new WrittenObject.Progress(
        state,
        rollout.path("generation").asLong() > generation
            ? message
                + " The spec was changed again before this rollout, which applies its latest values."
            : message);
  }

  /** The maintenance window holds back only changes of the spec, and no switchover, for example. */
  static WrittenObject.State stateOf(JsonNode rollout, boolean changesSpec) {
    if (rollout.path("failed").asBoolean()) {
      return WrittenObject.State.FAILED;
    }
    if (!rollout.path("done").asBoolean()) {
      return WrittenObject.State.WAITING;
    }
    return changesSpec && rollout.path("deferred").asBoolean()
        ? WrittenObject.State.DEFERRED
        : WrittenObject.State.DONE;
  }

  StepRoutes.Call call(
      String method, String belowSet, Map<String, String> parameters, Map<String, String> query) {
    var all = new HashMap<>(parameters);
    all.putAll(Map.of("cluster", text("cluster"), "project", text("project")));
    return new StepRoutes.Call(
        method, ClusterRoutes.UNIT_SET + belowSet, all, query, MissingNode.getInstance());
  }

  String text(String field) {
    return result.path(field).asText();
  }
}
