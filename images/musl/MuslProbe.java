import io.upm.agent.process.LimitedProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.SymbolLookup;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Runs on the agent's Java, and prints what it gets from the C library. {@code check} reads it. */
public final class MuslProbe {
  public static void main(String[] arguments) throws Exception {
    System.out.println("name: " + Files.readString(Path.of("/proc/self/comm")).strip());
    System.out.println("user: " + System.getProperty("user.name"));
    System.out.println("hosts: " + InetAddress.getByName("orders-0").getHostAddress());
    try (var server = new DatagramSocket(53, InetAddress.getLoopbackAddress())) {
      Thread.ofPlatform().daemon().start(() -> answerQueries(server));
      System.out.println("dns: " + InetAddress.getByName("orders-1").getHostAddress());
    }
    System.out.println("argument: " + run("sh", "-c", "printf %s \"$0\" | xxd -p", "\u00fc"));
    System.out.println("environment: " + run("env").lines().sorted().toList());
    loadLibraries();
  }

  private static String run(String... command) {
    var spec = new ProcessSpec(List.of(command), Map.of(), Path.of("/"));
    return new LimitedProcessRunner()
        .run(spec, new byte[0], Duration.ofMinutes(1))
        .output()
        .strip();
  }

  /** Loads all of Java's libraries, and by name those that a plugin's library may need. */
  private static void loadLibraries() throws Exception {
    Linker.nativeLinker().defaultLookup().findOrThrow("getpid");
    try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.home"), "lib"))) {
      Stream.concat(
              files.map(Path::toString).filter(name -> name.endsWith(".so")),
              Stream.of("libstdc++.so.6", "libz.so.1"))
          .forEach(name -> SymbolLookup.libraryLookup(name, Arena.global()));
    }
    System.out.println(
        "libraries of the image: "
            + Files.readAllLines(Path.of("/proc/self/maps")).stream()
                .filter(line -> line.contains(".so") && !line.contains(" /opt/upm/"))
                .toList());
  }

  /** A name server that has one address, for names with the search domain "shop". */
  private static void answerQueries(DatagramSocket server) {
    try {
      while (true) {
        var packet = new DatagramPacket(new byte[512], 512);
        server.receive(packet);
        ByteBuffer reply = ByteBuffer.wrap(packet.getData()).position(packet.getLength());
        boolean found =
            reply.getShort(packet.getLength() - 4) == 1
                && new String(packet.getData(), StandardCharsets.ISO_8859_1).contains("\4shop\0");
        reply.putShort(2, (short) 0x8580).putShort(6, (short) (found ? 1 : 0));
        if (found) {
          // A pointer to the question's name, type A, class IN, a TTL and the address.
          reply.putShort((short) 0xc00c).putInt(0x10001).putInt(1).putShort((short) 4);
          reply.put(new byte[] {127, 0, 0, 3});
        }
        packet.setLength(reply.position());
        server.send(packet);
      }
    } catch (java.io.IOException closed) {
      // The lookup is over.
    }
  }
}
