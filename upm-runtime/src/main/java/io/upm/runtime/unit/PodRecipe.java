package io.upm.runtime.unit;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.upm.api.Unit;
import io.upm.api.UnitLabels;
import io.upm.runtime.kube.JsonAnnotations;
import io.upm.runtime.unit.pod.PodObjects;
import io.upm.spi.engine.EngineDescriptor;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a Pod needs from its plugin. It is recorded with the instance document, so that a lost Pod
 * can be recreated while the plugin is missing.
 *
 * <p>No topology is managed then, so nothing would fence a server that starts writable. It is
 * therefore recorded only where that can't give two writers: for a unit without a topology, for the
 * only unit of its topology, and for members that elect their primary themselves.
 *
 * @param template the hash of the template that the instance document belongs to
 * @param routes the topology's labels, which its Services select by
 */
record PodRecipe(
    String template, long userId, String dataPath, @Nullable Map<String, String> routes) {
  private static final String ANNOTATION = "upm.io/pod-recipe";

  static PodRecipe of(UnitView view, UnitSubject subject) {
    EngineDescriptor engine = subject.engine().descriptor();
    Map<String, String> routes =
        view.children()
            .pod()
            .map(PodRecipe::routesOf)
            .filter(labels -> !labels.isEmpty())
            .or(() -> read(view).map(PodRecipe::routes))
            .orElse(null);
    return new PodRecipe(
        PodObjects.templateHash(view.unit()),
        engine.userId(),
        subject.container().mount(engine.dataVolume().name()).orElseThrow(),
        routes);
  }

  /**
   * Records the recipe on the desired ConfigMap, unless the Unit's mode needs its topology manager.
   */
  static void record(UnitView view, UnitSubject subject, ConfigMap desired) {
    Unit unit = view.unit();
    String mode = subject.container().modeIn(unit);
    boolean needsNoFencing =
        !LostData.hasTopology(subject.engine().descriptor(), mode)
            || (UnitLabels.topologyMode(unit).isPresent()
                && (UnitLabels.count(unit) == 1 || subject.engine().membersVote(mode)));
    if (needsNoFencing) {
      desired
          .getMetadata()
          .setAnnotations(
              new TreeMap<>(Map.of(ANNOTATION, JsonAnnotations.write(of(view, subject)))));
    }
  }

  /**
   * Returns the recorded recipe, unless it is outdated or the Unit belongs to a topology that may
   * have other servers.
   */
  static Optional<PodRecipe> findUsable(UnitView view) {
    Unit unit = view.unit();
    return read(view)
        .filter(recipe -> PodObjects.templateHash(unit).equals(recipe.template()))
        .filter(recipe -> recipe.labels().isEmpty() || UnitLabels.topologyMode(unit).isPresent());
  }

  Map<String, String> labels() {
    return Objects.requireNonNullElse(routes, Map.of());
  }

  private static Optional<PodRecipe> read(UnitView view) {
    return view.children()
        .configMap()
        .flatMap(map -> JsonAnnotations.read(map, ANNOTATION, PodRecipe.class));
  }

  static Map<String, String> routesOf(Pod pod) {
    Map<String, String> labels =
        Objects.requireNonNullElse(pod.getMetadata().getLabels(), Map.of());
    var routes = new TreeMap<>(labels);
    routes
        .keySet()
        .retainAll(
            labels.keySet().stream()
                .filter(DelayedEviction::isRoleLabel)
                .flatMap(key -> Stream.of(key, DelayedEviction.topologyLabelOf(key)))
                .toList());
    return routes;
  }
}
