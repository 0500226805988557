package io.upm.plugin.zookeeper.engine;

import io.upm.plugin.zookeeper.client.ElectionPort;
import io.upm.spi.instance.Instance;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Lets a running ensemble go from {@code quorum_tls: off} straight to {@code prefer}.
 *
 * <p>A member that connects with TLS can't reach one that has {@code off}. So while such a member
 * runs, the others start with {@code accept}. The first rolling restart makes all members accept
 * TLS, and the second makes them use it. A member that has used TLS never falls back.
 *
 * @param desired the rendered configuration
 * @param started the configuration of the last start; empty if the volume has had none
 */
record QuorumEncryption(ZooCfg desired, ZooCfg started) {
  /** Overrides the rendered line, because the last value of a name counts. */
  static final String ONLY_ACCEPT = ZooCfg.CONNECTS_WITH_TLS + "=false\n";

  /**
   * Whether the next start has to be with {@code accept}.
   *
   * @param others the other members' answers, which are only asked for if they matter
   */
  boolean mustOnlyAccept(Stream<ElectionPort> others) {
    return isPending()
        && others.anyMatch(other ->
            other == ElectionPort.REFUSES_TLS
                // Its ensemble was unencrypted at the last start, and may still be.
                || (other == ElectionPort.SILENT && !started.isEmpty()));
  }

  /** Returns advice for a server that runs with {@code accept} instead of {@code prefer}. */
  Optional<String> advice(Instance.Identity self) {
    return isPending() && started.isOn(ZooCfg.ACCEPTS_BOTH)
        ? Optional.of(
            ("It accepts TLS from other members, but still connects to them without it. When every"
                    + " member has restarted once, restart them again: upm restart %s -n %s")
                .formatted(self.set(), self.namespace()))
        : Optional.empty();
  }

  private boolean isPending() {
    return desired.isOn(ZooCfg.CONNECTS_WITH_TLS)
        && desired.isOn(ZooCfg.ACCEPTS_BOTH)
        && !started.isOn(ZooCfg.CONNECTS_WITH_TLS);
  }

  static QuorumEncryption of(Instance instance) {
    return new QuorumEncryption(ZooCfg.rendered(instance), ZooCfg.started(instance));
  }
}
