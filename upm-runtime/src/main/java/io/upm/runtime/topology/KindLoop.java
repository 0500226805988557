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
 * All objects of one topology kind: watched in all namespaces, each with a loop. When another
 * version of the plugin takes over, the loops go on with it; watching is not interrupted.
 *
 * <p>A process that stands by watches, and does nothing else. So there is nothing to wait for when
 * it is to lead, which may be because the leader was lost together with a node that took writes.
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
   * @param statusChanged told after each change of an object's status, and of what was looked at
   * @param choice the topology of an object, which may be that of a version that is tried on some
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

  /** Begins to watch; returns at once. */
  void start() {
    starter.start();
  }

  /** Has the objects managed from now on; returns at once. May be repeated. */
  void lead() {
    lead.countDown();
  }

  /** Goes on with another version of the plugin. */
  void swap(ManagedTopology next) {
    topology = next;
    rehearsed.set(false);
    informer.getIndexer().list().forEach(this::rehearse);
    changeDefinition();
    loops.values().forEach(ObjectLoop::wake);
  }

  /** Some objects go on with a version that is tried on them, or back when there is none. */
  void tries(Optional<ManagedTopology> next) {
    if (!tried.equals(next)) {
      tried = next;
      // It takes no less than the one that serves, so it may be there before that version serves.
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

  /** Whether the object's last look saw the engine that the node has now. */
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

  /** Wakes the loops of all objects that name this node. */
  void wake(UnitKey unit) {
    loops.forEach((key, loop) -> {
      if (key.namespace().equals(unit.namespace()) && loop.names(unit.name())) {
        loop.tell();
      }
    });
  }

  /** Ends all loops; a step that is being done is interrupted, and waited for a little. */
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
      LOG.info("topologies of kind {} are managed", topology.kind().name());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      if (!closed) {
        LOG.error("topologies of kind {} are not managed", topology.kind().name(), e);
      }
    }
  }

  /** A kind that isn't there yet is for the leader to define. */
  private boolean isServed() {
    try {
      return definitions.isServed(topology);
    } catch (RuntimeException e) {
      LOG.debug("{} is watched from when this process leads", topology.kind().name(), e);
      return false;
    }
  }

  private void manage(GenericKubernetesResource raw) {
    var object = new TopologyResource(raw);
    loops.computeIfAbsent(object.key(), this::open).wake();
    if (find(object.key()).isEmpty()) {
      // Deleted while this was done.
      end(object.key());
    }
    statusChanged.accept(object.key());
  }

  /**
   * One look at one object, of which nothing comes: a plugin's first look takes a second or more,
   * which nobody then has to wait for. Only servers that answer have all of it done.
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
      LOG.debug("nothing was seen of {}", object.key(), e);
    } finally {
      observer.rest();
    }
  }

  /** Applies the definition of the plugin of the moment, until that is done; false at the end. */
  private boolean installDefinition() {
    var pace = new Pace();
    while (!closed) {
      ManagedTopology wanted = tried.orElse(topology);
      try {
        definitions.install(wanted);
        return true;
      } catch (RuntimeException e) {
        LOG.error("the definition of kind {} could not be applied", wanted.kind().name(), e);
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
            LOG.warn("labels of deleted topology {} stay on Pods", object.key(), e);
          }
        });
  }

  /** Runs on the informer's thread: only notes what is to be done. */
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
