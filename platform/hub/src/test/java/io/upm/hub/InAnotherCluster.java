package io.upm.hub;

import io.upm.link.client.LinkStore;
import java.io.IOException;
import java.util.Optional;

/** Lets a link on the hub's own control plane pass for one in another cluster. */
record InAnotherCluster(LinkStore real) implements LinkStore {
  @Override
  public Optional<Entry> read() throws IOException {
    return real.read();
  }

  @Override
  public boolean replace(Entry entry) throws IOException {
    return real.replace(entry);
  }

  @Override
  public String clusterUid() throws IOException {
    return "other-than-" + real.clusterUid();
  }
}
