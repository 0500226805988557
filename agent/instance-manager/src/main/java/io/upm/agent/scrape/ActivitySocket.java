package io.upm.agent.scrape;

import io.upm.agent.protocol.v1.ActivitySubject;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the engine's activity to {@code upm top}, which runs {@code launcher activity} in this
 * container. Whoever may do that can read the database's passwords too.
 */
public final class ActivitySocket {
  private static final Logger LOG = LoggerFactory.getLogger(ActivitySocket.class);

  private ActivitySocket() {}

  /** Serves until the thread is interrupted. */
  public static void serve(ActivityReader reader, Path run, Path launcher) {
    Path socket = run.resolve("activity.sock");
    // After an upgrade in place, the launcher at the usual path is an older one.
    Path link = run.resolve("launcher");
    try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      Files.deleteIfExists(socket);
      server.bind(UnixDomainSocketAddress.of(socket));
      Files.setPosixFilePermissions(socket, PosixFilePermissions.fromString("rw-------"));
      Files.deleteIfExists(link);
      Files.createSymbolicLink(link, launcher.toAbsolutePath());
      while (true) {
        SocketChannel client = server.accept();
        Thread.startVirtualThread(() -> answer(client, reader));
      }
    } catch (ClosedByInterruptException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      LOG.warn("upm top can't read this unit: {}", e.toString());
    }
  }

  private static void answer(SocketChannel client, ActivityReader reader) {
    try (var output = Channels.newOutputStream(client)) {
      output.write(
          reader.read(ActivitySubject.ACTIVITY_WITH_LITERALS).getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      LOG.debug("upm top has disconnected", e);
    }
  }
}
