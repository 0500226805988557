package io.upm.acceptance.node.plugins;

import io.upm.acceptance.node.support.Ledger;
import java.io.IOException;
import java.util.Set;

/**
 * Opens a new connection for each request, because open ones survive the loss of a Service's
 * endpoints.
 */
record ReconnectingLedger(Ledger ledger) implements Ledger {
  @Override
  public void prepare() throws IOException {
    ledger.prepare();
  }

  @Override
  public Page open(int connectMillis, int answerMillis) {
    return new Page() {
      @Override
      public Answer write(long number) throws IOException {
        try (Page page = ledger.open(answerMillis, answerMillis)) {
          return page.write(number);
        }
      }

      @Override
      public boolean has(long number) throws IOException {
        return from(number).contains(number);
      }

      @Override
      public Set<Long> from(long first) throws IOException {
        try (Page page = ledger.open(answerMillis, answerMillis)) {
          return page.from(first);
        }
      }

      @Override
      public void close() {}
    };
  }
}
