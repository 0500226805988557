package io.upm.plugin.kafka;

import io.upm.spi.engine.Account;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineSeries;
import io.upm.spi.engine.Limits;
import io.upm.spi.engine.Mode;
import io.upm.spi.engine.Port;
import io.upm.spi.engine.Volume;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Peer;
import java.util.List;
import java.util.stream.IntStream;

/** Describes the Kafka engine: its ports, modes, accounts and release series. */
public final class KafkaEngine {
  public static final String KIND = "KafkaCluster";
  public static final String COMBINED = "combined";
  public static final String CONTROLLERS = "controller";
  public static final String BROKERS = "broker";
  public static final List<String> CLUSTERED = List.of(COMBINED, CONTROLLERS, BROKERS);

  /** The variable of a broker UnitSet that names its controllers' UnitSet. */
  public static final String CONTROLLERS_SET = "KAFKA_CONTROLLERS";

  /** The first node id of dedicated controllers. A broker's id is its Unit's ordinal. */
  public static final int FIRST_CONTROLLER_ID = 9000;

  public static final Port CLIENT = new Port("kafka", 9092, true);
  public static final Port TLS = new Port("kafka-tls", 9093, true);
  public static final Port OUTSIDE = new Port("outside", 9094, true);
  public static final Port OUTSIDE_TLS = new Port("outside-tls", 9095, true);

  /**
   * The replication and controller ports are fixed, because nodes connect to them before they have
   * any metadata.
   */
  public static final Port REPLICATION = new Port("replication", 9091, false);

  public static final Port CONTROLLER = new Port("controller", 9090, false);

  public static final Account ADMIN =
      new Account(
          "admin",
          "ADM_USER",
          "admin",
          true,
          "Superuser for people and tools. ACLs don't apply to it.");
  public static final Account NODE =
      new Account(
          "node",
          "REPL_USER",
          "replication",
          true,
          "Nodes and UPM log in to nodes with its password.");

  private static final String IMAGE = "apache/kafka:{version}";

  public static final EngineDescriptor DESCRIPTOR =
      EngineDescriptor.of("kafka", "Kafka")
          // 3.9.0 doesn't run on the Java version of newer images, and older versions can't change
          // their voters.
          .series(EngineSeries.of("3.9", "3.9.1", "3.10", IMAGE))
          .series(EngineSeries.of("4.x", "4.0", "5.0", IMAGE))
          .port(CLIENT)
          .port(TLS)
          .port(OUTSIDE)
          .port(OUTSIDE_TLS)
          .port(REPLICATION)
          .port(CONTROLLER)
          .volume(new Volume("data", Volume.Purpose.DATA, true))
          .volume(new Volume("disk2", Volume.Purpose.LOG, false))
          .volume(new Volume("disk3", Volume.Purpose.LOG, false))
          .volume(new Volume("disk4", Volume.Purpose.LOG, false))
          .account(ADMIN)
          .account(NODE)
          .mode(
              new Mode("standalone", 1, "", "One node, which can become a combined cluster later."))
          .mode(
              new Mode(
                  COMBINED, 1, KIND, "Each unit is a broker and a controller. Up to 5 are voters."))
          .mode(
              new Mode(
                  CONTROLLERS,
                  1,
                  KIND,
                  "Dedicated controllers for a UnitSet of brokers. Up to 5 are voters."))
          .mode(
              new Mode(
                  BROKERS, 1, KIND, "Brokers that use the controllers named in KAFKA_CONTROLLERS."))
          .userId(1000)
          .minimum(new Limits(768L << 20, 100))
          .build();

  private KafkaEngine() {}

  /** Returns the {@code node.id}. */
  public static int id(String mode, int ordinal) {
    return mode.equals(CONTROLLERS) ? FIRST_CONTROLLER_ID + ordinal : ordinal;
  }

  public static int id(Instance instance) {
    return id(instance.mode(), instance.identity().ordinal());
  }

  /** Returns one of {@link #CLUSTERED}. A standalone node counts as combined. */
  public static String roles(Instance instance) {
    return CLUSTERED.contains(instance.mode()) ? instance.mode() : COMBINED;
  }

  public static boolean isBroker(Instance instance) {
    return !instance.mode().equals(CONTROLLERS);
  }

  /** The port at which UPM and other nodes connect to a node of this mode. */
  public static int nodePort(String mode) {
    return (mode.equals(CONTROLLERS) ? CONTROLLER : REPLICATION).number();
  }

  /**
   * The bootstrap controllers. There are at most five voters, so every majority includes one of the
   * first three Units. The list doesn't depend on the UnitSet's size.
   */
  public static List<String> controllers(Instance instance) {
    Instance.Identity self = instance.identity();
    String set =
        instance.mode().equals(BROKERS)
            ? instance.settings().getOrDefault(CONTROLLERS_SET, "").strip()
            : self.set();
    String domain = self.host().replaceFirst("^[^.]*\\.[^.]*", "");
    return IntStream.range(0, 3)
        .mapToObj(at ->
            instance.peers().stream()
                .filter(peer -> peer.unit().equals(set + "-" + at))
                .map(Peer::host)
                .findFirst()
                .orElse(set + "-" + at + "." + set + "-headless-svc" + domain))
        .toList();
  }
}
