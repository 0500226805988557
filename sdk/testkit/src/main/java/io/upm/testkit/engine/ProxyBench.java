package io.upm.testkit.engine;

import io.upm.spi.EnginePlugin;
import io.upm.spi.Password;
import io.upm.spi.config.ConfigFile;
import io.upm.spi.config.ConfigInput;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.instance.EngineLifecycle;
import io.upm.spi.instance.Health;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import io.upm.spi.instance.ProcessSpec;
import io.upm.spi.topology.Credential;
import io.upm.spi.topology.Decision;
import io.upm.spi.topology.Endpoint;
import io.upm.spi.topology.FollowedTopology;
import io.upm.spi.topology.Node;
import io.upm.spi.topology.NodeTls;
import io.upm.spi.topology.Nodes;
import io.upm.spi.topology.TopologyManager;
import io.upm.testkit.FollowedSamples;
import io.upm.testkit.FollowingNodes;
import io.upm.testkit.ForwardingNodes;
import io.upm.testkit.IdleAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One real proxy in a container, with its agent's lifecycle and its topology's loop. It follows the
 * topology {@code db}, whose roles the test reports. It requires root.
 *
 * @param <S> the record of {@code spec}
 */
public final class ProxyBench<S extends Record> extends DecisionLoop<S> implements AutoCloseable {
  /** The password of the proxy's own accounts. */
  public static final Password PASSWORD = Password.of("proxy-password");

  /** The credentials of the topology, by purpose. */
  public final Map<String, Credential> credentials = new HashMap<>();

  /** The passwords of DatabaseUsers, by user. */
  public final Map<String, List<Password>> declaredPasswords = new HashMap<>();

  /** The CAs that the runtime knows, by node name. */
  public final Map<String, String> cas = new HashMap<>();

  private final EngineBox box;
  private final Instance instance;
  private final EngineLifecycle lifecycle;
  private Map<String, FollowedTopology> reports = Map.of();

  /** Starts the proxy. It uses a certificate if the box has the folder {@code certificate}. */
  public ProxyBench(EnginePlugin plugin, EngineBox box, TopologyManager<S, ?> manager, S spec)
      throws IOException {
    this(plugin, box, manager, spec, Map.of());
  }

  /** Starts the proxy with these parameters. */
  public ProxyBench(
      EnginePlugin plugin,
      EngineBox box,
      TopologyManager<S, ?> manager,
      S spec,
      Map<String, String> parameters)
      throws IOException {
    super(manager, spec);
    this.box = box;
    this.instance = instanceIn(box, plugin.descriptor());
    this.lifecycle = plugin.lifecycle(new IdleAgent(_ -> Optional.of(PASSWORD)));
    Path config = Files.createDirectories(instance.layout().config());
    for (ConfigFile file : plugin.config().render(new ConfigInput(instance, parameters))) {
      Files.writeString(config.resolve(file.path()), file.content());
    }
    // Like a Service without endpoints, this address refuses connections.
    box.exec("0:0", List.of("sh", "-c", "echo 127.0.0.1 db-readwrite >>/etc/hosts"));
    lifecycle.initialize(instance);
    start(lifecycle.start(instance));
    lifecycle.companion(instance).ifPresent(this::start);
  }

  private static Instance instanceIn(EngineBox box, EngineDescriptor engine) {
    var ports = new HashMap<String, Integer>();
    engine.ports().forEach(port -> ports.put(port.name(), box.ports().get(ports.size())));
    Path root = box.root();
    Path certificate = root.resolve("certificate");
    return new Instance(
        new Instance.Identity("shop", "proxy", "proxy-0", 0, box.address()),
        LocalImages.version(box.image()),
        "",
        engine.minimum(),
        new Layout(
            root.resolve("DATA_MOUNT"),
            root.resolve("config"),
            root.resolve("run"),
            Files.exists(certificate) ? Map.of("certificate", certificate) : Map.of()),
        Map.of(),
        ports,
        List.of());
  }

  /** A proxy shares its user with the agent, which is this test, but may refuse to run as root. */
  private void start(ProcessSpec process) {
    String script = "unshare --map-user=999 --map-group=999 \"$@\" >>\"$0\" 2>&1 &";
    var command = new ArrayList<>(List.of("sh", "-c", script, box.root() + "/run/log"));
    command.addAll(process.command());
    box.exec("0:0", command);
  }

  /** Reports one of the {@link FollowedSamples}, with a real server as its node {@code a}. */
  public void reportRoles(String kind, FollowedTopology sample, String host, int port) {
    List<Endpoint> servers = List.of(new Endpoint("a", host, port));
    reports =
        Map.of(
            "db",
            new FollowedTopology(
                kind, servers, sample.report(), sample.epoch(), sample.phase(), Set.of()));
  }

  public Health probe() {
    return lifecycle.probe(instance);
  }

  /** Reconciles until nothing is left to do, and the report's message contains these words. */
  public void settleAt(String words) {
    try {
      until(
          Duration.ofSeconds(45),
          last -> last instanceof Decision.Nothing && lastReport().message().contains(words));
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\n" + box.log(), e);
    }
  }

  @Override
  protected Nodes nodes(List<Endpoint> endpoints) {
    Node proxy = withCas(new Node(endpoints.getFirst(), true, Optional.of(probe())));
    var live = new FollowingNodes(new LiveNodes(List.of(proxy), credentials, _ -> {}), reports);
    return new ForwardingNodes() {
      @Override
      public Nodes own() {
        return live;
      }

      @Override
      public Map<String, String> control(Node node, Map<String, String> request) {
        return lifecycle.control(instance, request);
      }

      @Override
      public Map<String, List<Password>> declaredPasswords(Set<String> users) {
        var found = new HashMap<>(declaredPasswords);
        found.keySet().retainAll(users);
        return found;
      }

      @Override
      public Node followedNode(Endpoint endpoint) {
        return withCas(new Node(endpoint, true, Optional.empty()));
      }
    };
  }

  private Node withCas(Node node) {
    String known = cas.get(node.name());
    return known == null ? node : node.withTls(new NodeTls("tls", known, "/CERT_MOUNT", false));
  }

  @Override
  public void close() {
    lifecycle.close();
  }
}
