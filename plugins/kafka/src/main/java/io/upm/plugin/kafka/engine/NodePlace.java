package io.upm.plugin.kafka.engine;

/**
 * What a broker tells clients of where it is, which it reads only when it starts.
 *
 * @param rack empty for none
 * @param outside host for clients outside of Kubernetes; empty for none
 */
public record NodePlace(String rack, String outside, int port, int tlsPort) {
  public static final NodePlace NOWHERE = new NodePlace("", "", 0, 0);

  /** Stands for a place: the broker holds nothing, is about to go, and isn't started. */
  public static final String RETIRED = "retired";

  public static final String TEXT =
      RETIRED + "|[A-Za-z0-9._-]*,[A-Za-z0-9._:-]*,[0-9]{1,5},[0-9]{1,5}";

  public static NodePlace parse(String text) {
    String[] parts = text.split(",", -1);
    return new NodePlace(
        parts[0], parts[1], Integer.parseInt(parts[2]), Integer.parseInt(parts[3]));
  }

  /** Whether both announce the same to clients outside of Kubernetes. */
  public boolean hasAddressOf(NodePlace other) {
    return outside.equals(other.outside) && port == other.port && tlsPort == other.tlsPort;
  }

  public String text() {
    return rack + "," + outside + "," + port + "," + tlsPort;
  }
}
