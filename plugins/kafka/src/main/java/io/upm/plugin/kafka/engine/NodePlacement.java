package io.upm.plugin.kafka.engine;

/**
 * A broker's rack and external address, which Kafka reads only at its start.
 *
 * @param rack empty if it has none
 * @param outside the host for clients outside Kubernetes; empty if it has none
 */
public record NodePlacement(String rack, String outside, int port, int tlsPort) {
  public static final NodePlacement NONE = new NodePlacement("", "", 0, 0);

  /**
   * Replaces the placement of a broker that has no partitions, is being removed, and must not
   * start.
   */
  public static final String RETIRED = "retired";

  public static final String PATTERN =
      RETIRED + "|[A-Za-z0-9._-]*,[A-Za-z0-9._:-]*,[0-9]{1,5},[0-9]{1,5}";

  public static NodePlacement parse(String text) {
    String[] parts = text.split(",", -1);
    return new NodePlacement(
        parts[0], parts[1], Integer.parseInt(parts[2]), Integer.parseInt(parts[3]));
  }

  /** Whether both advertise the same address to clients outside Kubernetes. */
  public boolean hasAddressOf(NodePlacement other) {
    return outside.equals(other.outside) && port == other.port && tlsPort == other.tlsPort;
  }

  public String text() {
    return rack + "," + outside + "," + port + "," + tlsPort;
  }
}
