package io.upm.runtime.topology;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.upm.runtime.agent.UnitKey;
import io.upm.runtime.kube.Indexes;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches the objects of one topology kind in all namespaces, and runs a {@link TopologyReconciler}
 * for each. When another version of the plugin takes over, the reconcilers continue with it and the
 * watch isn't interrupted.
 *
 * <p>A standby runtime watches the objects but changes nothing. It can therefore act as soon as it
 * becomes the leader, which matters when the old leader was lost together with a primary.
 */
final class KindLoop implements AutoCloseable, ObjectLoop.Siblings {
  private static final Logger LOG = LoggerFactory.getLogger(KindLoop.class);
  private static final Duration LAST_CALLS = Duration.ofSeconds(5);

  private final Tools tools;
  private final CrdInstaller definitions;
  private final Consumer<ObjectKey> statusChanged;
  private final Map<ObjectKey, ObjectLoop> loops = new ConcurrentHashMap<>();
  private final SharedIndexInformer<GenericKubernetesResource> informer;
  private final Thread starter;
  private final BiFunction<ManagedTopology, ObjectKey, ManagedTopology> choice;
  private volatile ManagedTopology topology;
  private volatile Optional<ManagedTopology> tried = Optional.empty();
  private final CountDownLatch lead = new CountDownLatch(1);
  private final AtomicBoolean rehearsed = new AtomicBoolean();
  private volatile boolean manages;
  private volatile boolean closed;

  /**
   * Creates a controller that doesn't run yet.
   *
   * @param statusChanged called after an object's status or its observed engines have changed
   * @param versionSelector chooses an object's topology manager, which may be that of a canary
   *     version
   */
  KindLoop(
      ManagedTopology topology,
      Tools tools,
      Consumer<ObjectKey> statusChanged,
      BiFunction<ManagedTopology, ObjectKey, ManagedTopology> choice) {
    this.choice = choice;
    this.topology = topology;
    this.tools = tools;
    this.definitions = new CrdInstaller(tools.client());
    this.statusChanged = statusChanged;
    this.informer =
        tools
            .client()
            .genericKubernetesResources(TopologyKind.context(topology.kind()))
            .inAnyNamespace()
            .runnableInformer(0);
    informer.addEventHandler(new Handler());
    this.starter =
        Thread.ofVirtual().name("topology-" + topology.kind().name()).unstarted(this::open);
  }

  /** Starts watching in the background. */
  void start() {
    starter.start();
  }

  /** Starts reconciling the objects in the background. Idempotent. */
  void lead() {
    lead.countDown();
  }

  void swap(ManagedTopology next) {
    topology = next;
    rehearsed.set(false);
    informer.getIndexer().list().forEach(this::rehearse);
    changeDefinition();
    loops.values().forEach(ObjectLoop::wake);
  }

  /** Moves the selected objects to a canary version of the plugin, or back if there is none. */
  void tries(Optional<ManagedTopology> next) {
    if (!tried.equals(next)) {
      tried = next;
      // The canary's CRD accepts everything that the active version's does, so it can be installed
      // early.
      changeDefinition();
      loops.values().forEach(ObjectLoop::wake);
    }
  }

  private void changeDefinition() {
    if (lead.getCount() == 0) {
      Thread.ofVirtual().name("topology-definition").start(this::installDefinition);
    }
  }

  ManagedTopology topology() {
    return topology;
  }

  @Override
  public ManagedTopology topology(ObjectKey key) {
    return choice.apply(topology, key);
  }

  @Override
  public Collection<String> names(String namespace) {
    return Indexes.in(informer, namespace).stream()
        .map(object -> object.getMetadata().getName())
        .toList();
  }

  @Override
  public void sawEngines(ObjectKey key) {
    statusChanged.accept(key);
  }

  /** Whether the object's last reconciliation observed the node's current engine process. */
  boolean hasSeen(ObjectKey key, String node) {
    ObjectLoop loop = loops.get(key);
    return loop != null && loop.hasSeen(node);
  }

  Optional<TopologyResource> find(ObjectKey key) {
    return Optional.ofNullable(
            informer.getIndexer().getByKey(Cache.namespaceKeyFunc(key.namespace(), key.name())))
        .map(TopologyResource::new);
  }

  void wake(ObjectKey key) {
    ObjectLoop loop = loops.get(key);
    if (loop != null) {
      loop.wake();
    }
  }

  /** Triggers a reconciliation of every object that has this node. */
  void wake(UnitKey unit) {
    loops.forEach((key, loop) -> {
      if (key.namespace().equals(unit.namespace()) && loop.names(unit.name())) {
        loop.tell();
      }
    });
  }

  /** Stops all reconcilers. A running step is interrupted and briefly waited for. */
  @Override
  public void close() {
    closed = true;
    starter.interrupt();
    informer.stop();
    List<ObjectLoop> ending = List.copyOf(loops.values());
    ending.forEach(ObjectLoop::close);
    long deadline = System.nanoTime() + LAST_CALLS.toNanos();
    try {
      for (ObjectLoop loop : ending) {
        loop.awaitEnd(Duration.ofNanos(Math.max(0, deadline - System.nanoTime())));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void open() {
    try {
      boolean watching = lead.getCount() > 0 && isServed();
      if (watching) {
        Informers.start(informer);
      }
      lead.await();
      if (!installDefinition()) {
        return;
      }
      manages = true;
      if (watching) {
        informer.getIndexer().list().forEach(this::manage);
      } else {
        Informers.start(informer);
      }
      LOG.info("reconciling topologies of kind {}", topology.kind().name());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (!closed) {
        LOG.error("can't reconcile topologies of kind {}", topology.kind().name(), e);
      }
    }
  }

  /** Only the leader installs a missing CRD. */
  private boolean isServed() {
    try {
      return definitions.isServed(topology);
    } catch (RuntimeException e) {
      LOG.debug("{} will be watched once this process is the leader", topology.kind().name(), e);
      return false;
    }
  }

  private void manage(GenericKubernetesResource raw) {
    var object = new TopologyResource(raw);
    loops.computeIfAbsent(object.key(), this::open).wake();
    if (find(object.key()).isEmpty()) {
      // The object was deleted while its reconciler was starting.
      end(object.key());
    }
    statusChanged.accept(object.key());
  }

  /**
   * Observes one object on a standby and discards the result. A plugin's first observation takes a
   * second or more, which would otherwise delay a failover. The object must be ready, because only
   * servers that answer exercise all of the code.
   */
  private void rehearse(GenericKubernetesResource raw) {
    var object = new TopologyResource(raw);
    if (lead.getCount() > 0 && object.ready() && !rehearsed.getAndSet(true)) {
      Thread.ofVirtual().name("topology-rehearsal").start(() -> look(object));
    }
  }

  private void look(TopologyResource object) {
    var observer = new Observer(tools, new CallLane(), names -> Map.of());
    try {
      observer.look(
          topology(object.key()), object, MemoryFields.read(object.status()), () -> false);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      LOG.debug("the warm-up observation of {} failed", object.key(), e);
    } finally {
      observer.rest();
    }
  }

  /** Applies the current plugin's CRD until that succeeds. Returns false if closed before. */
  private boolean installDefinition() {
    var pace = new Pace();
    while (!closed) {
      ManagedTopology wanted = tried.orElse(topology);
      try {
        definitions.install(wanted);
        return true;
      } catch (RuntimeException e) {
        LOG.error("can't apply the CRD of kind {}", wanted.kind().name(), e);
      }
      try {
        Thread.sleep(pace.afterFailure());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return false;
  }

  private ObjectLoop open(ObjectKey key) {
    var status =
        new TopologyStatusWriter(
            tools.client().genericKubernetesResources(TopologyKind.context(topology.kind())),
            key,
            () -> find(key));
    var loop = new ObjectLoop(key, tools, this, status);
    loop.start();
    return loop;
  }

  private void end(ObjectKey key) {
    ObjectLoop loop = loops.remove(key);
    if (loop != null) {
      loop.close();
    }
  }

  private void forget(TopologyResource object) {
    end(object.key());
    var labels = new RoutePlan.Labels(topology.kind().labelPrefix(), object.name());
    Thread.ofVirtual()
        .name("topology-withdraw-" + object.key())
        .start(() -> {
          try {
            tools.publisher().withdraw(object.namespace(), labels);
          } catch (RuntimeException e) {
            LOG.warn(
                "can't remove the labels of deleted topology {} from its Pods", object.key(), e);
          }
        });
  }

  /** Runs on the informer's thread, so it only schedules work. */
  private final class Handler implements ResourceEventHandler<GenericKubernetesResource> {
    @Override
    public void onAdd(GenericKubernetesResource raw) {
      rehearse(raw);
      if (!closed && manages) {
        var object = new TopologyResource(raw);
        loops.computeIfAbsent(object.key(), KindLoop.this::open).wake();
        statusChanged.accept(object.key());
      }
    }

    @Override
    public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource after) {
      if (!manages) {
        rehearse(after);
        return;
      }
      var object = new TopologyResource(after);
      if (!object.uid().equals(before.getMetadata().getUid())) {
        forget(new TopologyResource(before));
        onAdd(after);
        return;
      }
      ObjectLoop loop = loops.get(object.key());
      if (loop != null) {
        loop.changed(object);
      }
      if (!Objects.equals(
          before.getAdditionalProperties().get("status"),
          after.getAdditionalProperties().get("status"))) {
        statusChanged.accept(object.key());
      }
    }

    @Override
    public void onDelete(@Nullable GenericKubernetesResource raw, boolean unknownLastState) {
      if (raw != null && manages) {
        var object = new TopologyResource(raw);
        forget(object);
        statusChanged.accept(object.key());
      }
    }
  }
}
