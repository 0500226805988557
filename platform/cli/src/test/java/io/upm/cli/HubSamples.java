package io.upm.cli;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Replies of the hub's API, from the test resources. */
public final class HubSamples {
  private HubSamples() {}

  /** Returns a ticket that awaits its second approval. */
  public static ObjectNode ticket() {
    return read("ticket.json");
  }

  /** Returns clusters, a join token, workflows, rules and webhooks, each under its name. */
  public static ObjectNode settings() {
    return read("settings.json");
  }

  private static ObjectNode read(String name) {
    try {
      return (ObjectNode)
          new JsonMapper().readTree(Path.of("src/test/resources/cli/hub", name).toFile());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
