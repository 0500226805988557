package io.upm.link.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import io.upm.api.Names;
import io.upm.link.FeedItem;
import io.upm.link.GatewayResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Watches UPM's kinds and the API server's health, and feeds {@link FleetRows}. */
final class FleetWatch implements AutoCloseable {
  private static final Duration PROBE_INTERVAL = Duration.ofSeconds(2);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(8);
  private static final String ALPHA1 = Names.GROUP + "/v1alpha1";
  private static final String UNITS = "units";

  private final ApiServerClient server;
  private final FleetRows rows = new FleetRows();
  private final Map<String, ResourceWatch> watches = new ConcurrentHashMap<>();

  /** The watches without which the rows would be incomplete. */
  private final List<ResourceWatch> essential = new CopyOnWriteArrayList<>();

  private final Thread prober =
      Thread.ofVirtual().name("api-server-probe").unstarted(this::probeForever);
  private volatile @Nullable String outage;

  private FleetWatch(ApiServerClient server) {
    this.server = server;
  }

  static FleetWatch start(ApiServerClient server) {
    var watch = new FleetWatch(server);
    watch.watchStaticKinds();
    watch.prober.start();
    return watch;
  }

  InputStream subscribe() {
    return rows.subscribe();
  }

  private void watchStaticKinds() {
    essential.addAll(
        List.of(
            keep(
                Names.API_VERSION,
                "unitsets",
                (set, exists) ->
                    rows.putSet(ObjectFacts.key(set), exists ? ObjectFacts.set(set) : null),
                rows::retainSets),
            keep(
                Names.API_VERSION,
                "projects",
                (project, exists) ->
                    rows.put(
                        FeedItem.ofProject(
                            ObjectFacts.key(project),
                            exists ? ObjectFacts.project(project) : null)),
                keys -> rows.retain(FeedItem.Type.PROJECT, keys)),
            keep(
                ALPHA1,
                "engines",
                this::onEngine,
                keys -> rows.retain(FeedItem.Type.ENGINE, keys))));
    keep(
        Names.API_VERSION,
        UNITS,
        this::onUnit,
        keys -> {
          rows.retainVolumes(keys);
          rows.retainRelated(UNITS, keys);
        });
    Stream.of("backupschedules", "databases", "databaseusers")
        .forEach(plural -> keepRelated(ALPHA1, plural, ObjectFacts::related));
    keepRelated(
        ALPHA1,
        "backups",
        backup ->
            new FeedItem.Related(
                ObjectFacts.backupTime(backup), /* backupScheduled= */ false, "", ""));
    Stream.of("grpccalls", "failoverrecords")
        .forEach(plural -> notice(ALPHA1, plural, FeedItem.Type.SET_CHANGED, ObjectFacts::setKey));
    notice(ALPHA1, "backupstores", FeedItem.Type.PROJECT_CHANGED, ObjectFacts::namespace);
    notice(ALPHA1, "plugins", FeedItem.Type.PLUGIN_CHANGED, ObjectFacts::key);
    publishState();
  }

  private void onUnit(JsonNode unit, boolean exists) {
    String set = ObjectFacts.setKey(unit);
    String key = ObjectFacts.key(unit);
    rows.putVolumes(set, key, exists ? ObjectFacts.volumesCreated(unit) : "");
    rows.putRelated(set, UNITS, key, exists ? ObjectFacts.related(unit) : FeedItem.Related.NONE);
  }

  /** The topology kinds come with the plugins. */
  private void onEngine(JsonNode engine, boolean exists) {
    rows.put(
        FeedItem.ofEngine(ObjectFacts.key(engine), exists ? ObjectFacts.engine(engine) : null));
    for (JsonNode topology : engine.at("/spec/topologies")) {
      notice(
          topology.path("apiVersion").asText(),
          topology.path("plural").asText(),
          FeedItem.Type.SET_CHANGED,
          ObjectFacts::key);
    }
  }

  private void keepRelated(
      String apiVersion, String plural, Function<JsonNode, FeedItem.Related> facts) {
    keep(
        apiVersion,
        plural,
        (object, exists) ->
            rows.putRelated(
                ObjectFacts.setKey(object),
                plural,
                ObjectFacts.key(object),
                exists ? facts.apply(object) : FeedItem.Related.NONE),
        keys -> rows.retainRelated(plural, keys));
  }

  private ResourceWatch keep(
      String apiVersion,
      String plural,
      BiConsumer<JsonNode, Boolean> onChange,
      Consumer<Set<String>> onList) {
    return watch(
        apiVersion,
        plural,
        new Callbacks(/* needsList= */ true, onChange, onList.andThen(_ -> publishState())));
  }

  /** Reports changes of a kind whose objects no row depends on. */
  private void notice(
      String apiVersion, String plural, FeedItem.Type type, Function<JsonNode, String> key) {
    watch(
        apiVersion,
        plural,
        new Callbacks(
            /* needsList= */ false,
            (object, _) -> rows.publish(FeedItem.ofChange(type, key.apply(object))),
            _ -> {}));
  }

  private ResourceWatch watch(String apiVersion, String plural, ResourceWatch.Listener listener) {
    return watches.computeIfAbsent(
        plural, _ -> new ResourceWatch(server, apiVersion, plural, listener).start());
  }

  private record Callbacks(
      boolean needsList, BiConsumer<JsonNode, Boolean> onChange, Consumer<Set<String>> onList)
      implements ResourceWatch.Listener {
    @Override
    public void changed(JsonNode object) {
      onChange.accept(object, true);
    }

    @Override
    public void removed(JsonNode object) {
      onChange.accept(object, false);
    }

    @Override
    public void listed(Set<String> keys) {
      onList.accept(keys);
    }
  }

  private void probeForever() {
    try {
      while (true) {
        outage = probe();
        if (outage != null) {
          watches.values().forEach(ResourceWatch::reconnect);
        }
        publishState();
        Thread.sleep(PROBE_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns why the rows can't be kept current; null if they can. */
  private @Nullable String probe() {
    try (GatewayResponse response =
        server.get(
            "/apis/"
                + Names.API_VERSION
                + "/projects?limit=1&resourceVersion=0&fieldSelector=metadata.name%3D-",
            PROBE_TIMEOUT)) {
      response.bytes();
      return switch (response.status()) {
        case HttpURLConnection.HTTP_OK -> null;
        case HttpURLConnection.HTTP_NOT_FOUND -> "UPM's CRDs are not installed";
        default -> "the API server answers with status " + response.status();
      };
    } catch (IOException e) {
      return e.getMessage();
    }
  }

  private synchronized void publishState() {
    String current = outage;
    if (current != null
        || (!essential.isEmpty() && essential.stream().allMatch(ResourceWatch::synced))) {
      rows.setState(current);
    }
  }

  @Override
  public void close() {
    prober.interrupt();
    watches.values().forEach(ResourceWatch::close);
    rows.closeFeeds();
  }
}
