package io.upm.hub.recorded;

import io.upm.link.client.LinkClient;
import io.upm.link.client.MemoryLinkStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Gives the console's browser tests a second cluster. A real link to the recorded cluster joins
 * with the token that a test writes into a file, and stops when the test deletes that file.
 */
public final class BrowserTestLink implements AutoCloseable {
  private static final long POLL_MILLIS = 50;

  private final RecordedHub hub;
  private final RecordedLinks links;
  private final Path tokenFile;
  private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
  private String token = "";
  private @Nullable LinkClient link;

  private BrowserTestLink(RecordedHub hub, Path folder) {
    this.hub = hub;
    links = new RecordedLinks(hub.cluster());
    tokenFile = folder.resolve("join-token").toAbsolutePath();
  }

  public static BrowserTestLink start(RecordedHub hub, Path folder) {
    var started = new BrowserTestLink(hub, folder);
    var _ =
        started.poller.scheduleWithFixedDelay(
            started::followTokenFile, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    return started;
  }

  /** Returns the hub's variables for the browser tests, and the name of the token's file. */
  public Map<String, String> browserTestVariables() throws IOException {
    var variables = new HashMap<>(hub.browserTestVariables());
    variables.put("UPM_HUB_TEST_JOIN_FILE", tokenFile.toString());
    return variables;
  }

  private void followTokenFile() {
    String current = readToken();
    if (current.equals(token)) {
      return;
    }
    token = current;
    if (link != null) {
      link.close();
    }
    link =
        token.isEmpty()
            ? null
            : links.start(new MemoryLinkStore().join(hub.anonymous().origin(), token));
  }

  private String readToken() {
    try {
      return Files.readString(tokenFile);
    } catch (NoSuchFileException e) {
      return "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    poller.close();
    links.close();
  }
}
