package io.upm.acceptance.node.support;

import java.io.IOException;
import java.util.List;

/**
 * A client with several addresses, which tries the next one for each connection. Its table must
 * exist.
 */
final class AlternatingLedger implements Ledger {
  private final List<Ledger> servers;
  private int attempts;

  AlternatingLedger(List<Ledger> servers) {
    this.servers = servers;
  }

  @Override
  public void prepare() {
    // The servers may all be read-only now.
  }

  @Override
  public Page open(int connectMillis, int answerMillis) throws IOException {
    return servers.get(attempts++ % servers.size()).open(connectMillis, answerMillis);
  }
}
