package io.upm.runtime.preview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.upm.agent.protocol.v1.ActivitySubject;
import io.upm.api.ApiServerJsonFactory;
import io.upm.api.Plugin;
import io.upm.api.UnitSet;
import io.upm.api.UpmResource;
import io.upm.host.archive.PluginArchive;
import io.upm.operations.plan.PlanView;
import io.upm.operations.plan.PlanView.ObjectPlan;
import io.upm.operations.plan.PlanView.Verb;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.engine.PluginDirectory;
import io.upm.runtime.plan.PlanInput;
import io.upm.runtime.plan.PlanReader;
import io.upm.runtime.plan.PluginPlanner;
import io.upm.runtime.plan.SetForecast;
import io.upm.runtime.plan.WorkDirectories;
import io.upm.runtime.plugin.InstalledPlugins;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Computes the plan that a request's body asks for, with the runtime's own plugins. The hub asks
 * for a unit's activity in the same way, because every installed link passes these requests on.
 */
public final class PlanRequests {
  private static final JsonMapper JSON = new JsonMapper(new ApiServerJsonFactory());
  private static final String UNIT_SET = "unitSet";
  private static final String PLUGIN = "plugin";

  private final KubernetesClient client;
  private final PluginDirectory plugins;
  private final InstalledPlugins installed;
  private final Path work;
  private final BiFunction<UnitKey, ActivitySubject, String> activity;

  /**
   * @param work where planned plugin builds are unpacked; used only by this object
   */
  public PlanRequests(
      KubernetesClient client,
      PluginDirectory plugins,
      InstalledPlugins installed,
      Path work,
      BiFunction<UnitKey, ActivitySubject, String> activity) {
    this.activity = activity;
    this.client = client;
    this.plugins = plugins;
    this.installed = installed;
    this.work = work;
  }

  /**
   * Returns the answer as JSON.
   *
   * @param beforeWaiting runs if the request only waits for an agent, which must not delay plans
   */
  String answer(byte[] body, Runnable beforeWaiting)
      throws RefusedRequestException, IOException, InterruptedException {
    JsonNode request = parse(body);
    if (request.has("activity")) {
      beforeWaiting.run();
      return readActivity(request.path("activity"));
    }
    return JSON.writeValueAsString(plan(request));
  }

  private String readActivity(JsonNode request) throws RefusedRequestException {
    requireName("activity.namespace", request.path("namespace").textValue());
    requireName("activity.unit", request.path("unit").textValue());
    return activity.apply(
        new UnitKey(request.path("namespace").asText(), request.path("unit").asText()),
        switch (request.path("subject").asText()) {
          case "parameters" -> ActivitySubject.ACTIVITY_PARAMETERS;
          case "tablesWithLiterals" -> ActivitySubject.ACTIVITY_WITH_LITERALS;
          default -> ActivitySubject.ACTIVITY_WITHOUT_LITERALS;
        });
  }

  private PlanView plan(JsonNode request)
      throws RefusedRequestException, IOException, InterruptedException {
    if (request.size() != 1 || !(request.has(UNIT_SET) || request.has(PLUGIN))) {
      throw badRequest("The body must be {\"unitSet\": OBJECT} or {\"plugin\": OBJECT} in JSON.");
    }
    // Another replica may have just activated a plugin, and all must give the same answer.
    installed.catchUp();
    return request.has(UNIT_SET)
        ? plan(read(request, UNIT_SET, UnitSet.class))
        : plan(read(request, PLUGIN, Plugin.class));
  }

  private PlanView plan(UnitSet desired) throws RefusedRequestException {
    String namespace = desired.getMetadata().getNamespace();
    requireName(UNIT_SET + ".metadata.namespace", namespace);
    PlanInput input = new PlanReader(client, plugins).read(desired);
    if (input.engine().isEmpty()) {
      return rejected(
          desired,
          "No plugin for spec.type \"%s\" is installed.".formatted(desired.getSpec().type()));
    }
    Verb verb = input.before().isPresent() ? Verb.CHANGE : Verb.CREATE;
    return new PlanView(List.of(new SetForecast(input).plan(verb, List.of())));
  }

  private PlanView plan(Plugin desired) throws IOException, InterruptedException {
    PluginArchive build;
    try {
      build = installed.verify(desired);
    } catch (IOException e) {
      return rejected(desired, String.valueOf(e.getMessage()));
    }
    Path directory = Files.createTempDirectory(Files.createDirectories(work), "plan");
    try {
      return new PluginPlanner(client, plugins).plan(build, desired.getSpec().images(), directory);
    } catch (PluginPlanner.UnusableBuildException e) {
      return rejected(desired, String.valueOf(e.getMessage()));
    } finally {
      WorkDirectories.delete(directory);
    }
  }

  private static PlanView rejected(HasMetadata object, String reason) {
    return new PlanView(
        List.of(
            new ObjectPlan(
                object.getKind(),
                Objects.requireNonNullElse(object.getMetadata().getNamespace(), ""),
                object.getMetadata().getName(),
                Verb.NOTHING,
                List.of(),
                List.of(reason),
                List.of(),
                List.of(),
                List.of())));
  }

  /** The parser's message is dropped, because it quotes the body. */
  private static JsonNode parse(byte[] body) {
    try {
      return JSON.readTree(body);
    } catch (IOException e) {
      return MissingNode.getInstance();
    }
  }

  private <T extends UpmResource<?, ?>> T read(JsonNode request, String field, Class<T> kind)
      throws RefusedRequestException {
    JsonNode tree = request.path(field);
    String invalid =
        "%s is not a valid %s. Send the result of a server-side dry run."
            .formatted(field, kind.getSimpleName());
    if (!tree.path("kind").asText().equals(kind.getSimpleName())
        || !tree.path("spec").isObject()
        || !tree.at("/metadata/generation").isNumber()) {
      throw badRequest(invalid);
    }
    requireName(field + ".metadata.name", tree.at("/metadata/name").textValue());
    try {
      T object = client.getKubernetesSerialization().convertValue(tree, kind);
      // The client skips the values that it can't read, and a plan without them would be wrong.
      Optional<String> unreadable = object.whyUnreadable();
      if (unreadable.isPresent()) {
        throw badRequest(invalid + " " + unreadable.get());
      }
      return object;
    } catch (IllegalArgumentException e) {
      throw badRequest(invalid);
    }
  }

  /** Names become part of the paths of the runtime's own requests. */
  private static void requireName(String field, @Nullable String name)
      throws RefusedRequestException {
    if (name == null || !name.matches("[a-z0-9][a-z0-9.-]{0,252}")) {
      throw badRequest(
          "%s must be a name of lower-case letters, digits, dashes and dots.".formatted(field));
    }
  }

  private static RefusedRequestException badRequest(String message) {
    return new RefusedRequestException(HttpURLConnection.HTTP_BAD_REQUEST, message);
  }
}
