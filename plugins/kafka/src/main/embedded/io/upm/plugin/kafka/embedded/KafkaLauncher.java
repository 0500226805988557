package io.upm.plugin.kafka.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import javax.management.Attribute;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/**
 * Runs Kafka, and serves its MBeans to the agent on a Unix socket in the run directory. They show
 * Kafka's state before it accepts connections, and remote JMX would need a port and credentials.
 */
public final class KafkaLauncher {

  private static final long HAND_OVER_MS = 15_000;

  private KafkaLauncher() {}

  /** Starts Kafka. The only argument is the path of {@code server.properties}. */
  public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
    Path socket = Path.of(System.getProperty("upm.run"), "beans.sock");
    Files.deleteIfExists(socket);
    ServerSocketChannel server =
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(socket));
    background(() -> {
      while (true) {
        SocketChannel client = server.accept();
        background(() -> answer(client));
      }
    });
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> background(KafkaLauncher::giveUpHandOver)));
    Class.forName("kafka.Kafka").getMethod("main", String[].class).invoke(null, (Object) arguments);
  }

  /** Reads one line of space-separated names, and replies with one line for each. */
  private static void answer(SocketChannel client) throws IOException, JMException {
    try (client) {
      var lines = new StringBuilder();
      for (String name :
          new BufferedReader(Channels.newReader(client, UTF_8)).readLine().split(" ", -1)) {
        lines.append(value(name)).append('\n');
      }
      Channels.newOutputStream(client).write(lines.toString().getBytes(UTF_8));
    }
  }

  /**
   * Reads {@code domain/type/name/attribute}. If only MBeans with additional keys match, returns
   * their sum.
   */
  private static String value(String path) throws JMException {
    String[] parts = path.split("/", -1);
    String name = parts[0] + ":type=" + parts[1] + (parts[2].isEmpty() ? "" : ",name=" + parts[2]);
    MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
    try {
      if (beans.isRegistered(new ObjectName(name))) {
        for (Attribute found : read(beans, new ObjectName(name), parts[3])) {
          return String.valueOf(found.getValue());
        }
      }
      Set<ObjectName> all = beans.queryNames(new ObjectName(name + ",*"), null);
      long sum = 0;
      for (ObjectName one : all) {
        for (Attribute found : read(beans, one, parts[3])) {
          sum += found.getValue() instanceof Number number ? number.longValue() : 0;
        }
      }
      return all.isEmpty() ? "" : String.valueOf(sum);
    } catch (JMException | RuntimeException notYetOrGone) {
      return "";
    }
  }

  /** Kafka logs a stack trace if it is asked for an attribute that the MBean lacks. */
  private static List<Attribute> read(MBeanServer beans, ObjectName bean, String attribute)
      throws JMException {
    boolean present =
        Arrays.stream(beans.getMBeanInfo(bean).getAttributes())
            .anyMatch(known -> known.getName().equals(attribute));
    return present ? beans.getAttributes(bean, new String[] {attribute}).asList() : List.of();
  }

  /**
   * Aborts a controlled shutdown that hangs. A broker waits five minutes for a controller to move
   * its partitions, even if all nodes stop at once. If interrupted, it closes its logs cleanly; if
   * killed, it would need log recovery.
   */
  private static void giveUpHandOver() throws InterruptedException {
    Thread.sleep(HAND_OVER_MS);
    // Its MBeans are unregistered by now, so only the stack shows what it is waiting for.
    Thread.getAllStackTraces()
        .forEach((thread, stack) -> {
          for (int at = 1; at < stack.length; at++) {
            if (stack[at].toString().contains("kafka.server.BrokerServer.shutdown(")
                && stack[at - 1].toString().contains("CompletableFuture.get(")) {
              thread.interrupt();
            }
          }
        });
  }

  private interface Work {
    void run() throws IOException, InterruptedException, JMException;
  }

  private static void background(Work work) {
    var thread =
        new Thread(
            () -> {
              try {
                work.run();
              } catch (IOException | InterruptedException | JMException e) {
                System.err.println("UPM's launcher: " + e);
              }
            },
            "upm-launcher");
    thread.setDaemon(true);
    thread.start();
  }
}
