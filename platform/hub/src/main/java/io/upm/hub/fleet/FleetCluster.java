package io.upm.hub.fleet;

import io.upm.hub.api.Caller;
import io.upm.hub.api.ChangeFeed;
import io.upm.hub.api.HubPermission;
import io.upm.hub.api.ObjectVersion;
import io.upm.link.ClusterGateway;
import io.upm.link.FeedItem;
import io.upm.link.GatewayRequest;
import io.upm.link.GatewayResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One cluster with its rows, which it keeps current from the gateway's feed. The last rows outlast
 * an outage.
 */
public final class FleetCluster implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FleetCluster.class);
  private static final Duration RETRY_DELAY = Duration.ofMillis(250);

  /** A right to view that is revoked outside of the hub is noticed within this time. */
  private static final Duration VIEW_GRANT_AGE = Duration.ofMinutes(5);

  /** One cluster must not take the memory that the others need. */
  private static final int MAX_ROWS = 100_000;

  /**
   * Whether the cluster is reachable, and since when.
   *
   * @param outage why the cluster is unreachable; null if it is reachable
   */
  public record Reachability(@Nullable String outage, Instant since) {}

  /**
   * What the hub's store says about the cluster.
   *
   * @param id differs from that of a removed cluster with the same name; empty for the hub's own
   * @param joined false until a link has used a join token
   * @param tokenExpires null unless there is an unused join token
   */
  public record Registration(
      String id,
      Map<String, String> labels,
      boolean joined,
      @Nullable Instant tokenExpires,
      @Nullable String linkVersion) {
    public ObjectVersion version(String cluster) {
      return ObjectVersion.ofFields(
          "Cluster " + cluster, id, Map.of("labels", new TreeMap<>(labels)), "labels");
    }
  }

  /** The rows at some time, and who may see them while the cluster can't be asked. */
  public record Snapshot(
      Map<String, FeedItem.SetSummary> sets,
      Map<String, FeedItem.ProjectSummary> projects,
      Map<String, FeedItem.EngineSummary> engines,
      List<AccessReviews.ViewGrant> viewers) {}

  private final String name;
  private final ClusterGateway gateway;
  private final ChangeFeed changes;
  private final AccessReviews reviews;
  private final DiscoveryCache discovery = new DiscoveryCache();
  private final Map<String, FeedItem.SetSummary> sets = new ConcurrentHashMap<>();
  private final Map<String, FeedItem.ProjectSummary> projects = new ConcurrentHashMap<>();
  private final Map<String, FeedItem.EngineSummary> engines = new ConcurrentHashMap<>();
  private final Map<String, Long> setCounts = new ConcurrentHashMap<>();
  private final Consumer<ChangeFeed.Notice> roleChanges = this::expireReviewsOnRoleChange;
  private final String rolesKey;
  private final Thread reader;
  private volatile Reachability reachability =
      new Reachability("it has not connected yet", Instant.now());
  private volatile Registration registration =
      new Registration(/* id= */ "", Map.of(), /* joined= */ true, null, null);
  private volatile boolean everReachable;
  private volatile boolean reported;
  private volatile boolean closed;

  public FleetCluster(String name, ClusterGateway gateway, ChangeFeed changes) {
    this.name = name;
    this.gateway = gateway;
    this.changes = changes;
    this.rolesKey = "roles/" + name;
    this.reviews =
        new AccessReviews(
            gateway,
            this::isReachable,
            () -> changes.publishStoreChange(rolesKey, HubPermission.MANAGE_USERS, List.of()));
    this.reader = Thread.ofVirtual().name("feed-" + name).unstarted(this::readForever);
  }

  public FleetCluster start() {
    changes.subscribe(roleChanges);
    reader.start();
    return this;
  }

  public String name() {
    return name;
  }

  /** Returns the labels that an administrator has given the cluster. Approval rules match them. */
  public Map<String, String> labels() {
    return registration.labels();
  }

  public Registration registration() {
    return registration;
  }

  public void setRegistration(Registration stored) {
    registration = stored;
  }

  public Snapshot snapshot() {
    return new Snapshot(
        Map.copyOf(sets), Map.copyOf(projects), Map.copyOf(engines), reviews.viewGrants());
  }

  /**
   * Starts with the rows that an earlier process of the hub knew. Call it before {@link #start}.
   */
  public void restore(Snapshot snapshot, Instant takenAt) {
    snapshot.sets().forEach(this::putSet);
    projects.putAll(snapshot.projects());
    engines.putAll(snapshot.engines());
    reviews.restore(snapshot.viewers());
    reachability = new Reachability(reachability.outage(), takenAt);
  }

  /** Keeps it current who may see the last rows in an outage. It doesn't wait for the cluster. */
  public void confirmViewers() {
    reviews.confirmViewGrants(VIEW_GRANT_AGE);
  }

  public ClusterGateway gateway() {
    return gateway;
  }

  public AccessReviews reviews() {
    return reviews;
  }

  DiscoveryCache discovery() {
    return discovery;
  }

  /** Returns the UnitSets by {@code NAMESPACE/NAME}. */
  public Map<String, FeedItem.SetSummary> sets() {
    return Collections.unmodifiableMap(sets);
  }

  public Map<String, FeedItem.ProjectSummary> projects() {
    return Collections.unmodifiableMap(projects);
  }

  /** Returns the Engine objects by name. */
  public Map<String, FeedItem.EngineSummary> engines() {
    return Collections.unmodifiableMap(engines);
  }

  public Reachability reachability() {
    return reachability;
  }

  public boolean isReachable() {
    return reachability.outage() == null;
  }

  /** Whether it is worth asking for details: an outage takes some seconds to be declared. */
  public boolean isResponsive() {
    return isReachable() && !reviews.isStalled();
  }

  /** Whether this process has had the cluster's current rows at any time. */
  public boolean wasEverReachable() {
    return everReachable;
  }

  /** Whether the gateway has delivered all rows, or has said why it can't. */
  public boolean hasReported() {
    return reported;
  }

  /** Returns the namespaces that have a Project or UnitSets. */
  public Set<String> projectNames() {
    var names = new TreeSet<>(projects.keySet());
    names.addAll(setCounts.keySet());
    return names;
  }

  public Map<String, String> projectLabels(String project) {
    FeedItem.ProjectSummary summary = projects.get(project);
    return summary == null ? Map.of() : summary.labels();
  }

  public long countSetsIn(String project) {
    return setCounts.getOrDefault(project, 0L);
  }

  public static String namespaceOf(String key) {
    return key.substring(0, Math.max(0, key.indexOf('/')));
  }

  private void readForever() {
    try {
      while (!closed) {
        try (GatewayResponse feed = gateway.send(GatewayRequest.feed())) {
          if (!feed.succeeded()) {
            throw new IOException("its link has refused the feed with status " + feed.status());
          }
          read(new BufferedReader(new InputStreamReader(feed.body(), StandardCharsets.UTF_8)));
          setOutage("its connection has ended");
        } catch (IOException e) {
          setOutage(String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
          LOG.error("The feed of cluster {} can't be read.", name, e);
          setOutage("its feed can't be read");
        }
        Thread.sleep(RETRY_DELAY);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * A new feed repeats everything that exists, so whatever it omits was removed in the meantime.
   */
  private void read(BufferedReader lines) throws IOException {
    var seen = new HashSet<String>();
    boolean complete = false;
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      FeedItem item = FeedItem.JSON.readValue(line, FeedItem.class);
      if (sets.size() + projects.size() + engines.size() > MAX_ROWS || seen.size() > MAX_ROWS) {
        List.copyOf(sets.keySet()).forEach(key -> putSet(key, null));
        projects.clear();
        engines.clear();
        throw new IOException("it has more than %d UnitSets and projects".formatted(MAX_ROWS));
      }
      if (!complete) {
        seen.add(item.type() + "/" + item.key());
      }
      if (!complete && item.type() == FeedItem.Type.STATE && item.outage() == null) {
        sets.keySet().stream()
            .filter(key -> !seen.contains(FeedItem.Type.SET + "/" + key))
            .toList()
            .forEach(key -> putSet(key, null));
        projects.keySet().removeIf(key -> !seen.contains(FeedItem.Type.PROJECT + "/" + key));
        engines.keySet().removeIf(key -> !seen.contains(FeedItem.Type.ENGINE + "/" + key));
        seen.clear();
        complete = true;
      }
      apply(item);
    }
  }

  private void apply(FeedItem item) {
    String key = item.key();
    switch (item.type()) {
      case SET -> {
        putSet(key, item.set());
        publishInProject("unitsets/%s/%s".formatted(name, key), namespaceOf(key));
      }
      case SET_CHANGED -> publishInProject("unitsets/%s/%s".formatted(name, key), namespaceOf(key));
      case PROJECT -> {
        projects.compute(key, (_, _) -> item.project());
        publishInProject("projects/" + name, key);
      }
      case PROJECT_CHANGED -> publishInProject("projects/" + name, key);
      case ENGINE -> {
        engines.compute(key, (_, _) -> item.engine());
        discovery.clear();
        publish("engines/" + name, _ -> true);
        publishPlugins();
      }
      case PLUGIN_CHANGED -> publishPlugins();
      case STATE -> {
        setOutage(item.outage());
        reported = true;
      }
      case null -> {}
    }
  }

  /** A malformed key would break the lists of all clusters, so its row is left out. */
  private void putSet(String key, FeedItem.@Nullable SetSummary set) {
    String project = namespaceOf(key);
    if (project.isEmpty()) {
      return;
    }
    FeedItem.SetSummary before = set == null ? sets.remove(key) : sets.put(key, set);
    if ((before == null) != (set == null)) {
      setCounts.merge(
          project,
          set == null ? -1L : 1L,
          (count, step) -> count + step == 0 ? null : count + step);
    }
  }

  private void expireReviewsOnRoleChange(ChangeFeed.Notice notice) {
    if (notice.key().equals(rolesKey)) {
      reviews.expireHere();
      changes.publish("all", _ -> true);
    }
  }

  private void publishPlugins() {
    publish(
        "plugins/" + name,
        caller -> reviews.allowsPromptly(caller, HubPermission.READ_PLUGINS, ""));
  }

  private void publishInProject(String key, String project) {
    publish(key, caller -> reviews.mayView(caller, project));
  }

  /** The rows of a new feed are announced together, when it is complete. */
  private void publish(String key, Predicate<Caller> audience) {
    if (isReachable()) {
      changes.publish(key, audience);
    }
  }

  private void setOutage(@Nullable String outage) {
    Reachability before = reachability;
    boolean flipped = (outage == null) != (before.outage() == null);
    reachability = new Reachability(outage, flipped ? Instant.now() : before.since());
    if (outage == null) {
      everReachable = true;
    }
    if (flipped && !closed) {
      LOG.info("Cluster {} is {}.", name, outage == null ? "reachable" : "unreachable: " + outage);
      changes.publish("all", _ -> true);
    }
  }

  @Override
  public void close() {
    closed = true;
    changes.unsubscribe(roleChanges);
    setOutage("the hub no longer manages it");
    reader.interrupt();
  }
}
