package io.upm.agent.document;

import io.upm.agent.state.DurableFile;
import io.upm.host.document.InstanceDocument;
import io.upm.host.document.InstanceDocuments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the instance document with the highest revision ever accepted, across restarts of the Pod
 * and the agent. Thread-safe.
 */
public final class DocumentStore {
  private static final Logger LOG = LoggerFactory.getLogger(DocumentStore.class);

  private final Path file;
  private volatile @Nullable InstanceDocument current;
  private volatile Runnable onChange = () -> {};

  /**
   * @param file where the document is stored
   */
  public DocumentStore(Path file) {
    this.file = file;
  }

  /** Sets a listener that runs after each change, on the thread that made it. */
  public void onChange(Runnable listener) {
    onChange = listener;
  }

  public Optional<InstanceDocument> current() {
    return Optional.ofNullable(current);
  }

  /** Returns the current revision, or 0 without a document. */
  public long revision() {
    InstanceDocument existing = current;
    return existing == null ? 0 : existing.revision();
  }

  /**
   * Loads the document that a previous agent stored. Ignores a document of another instance, such
   * as one on a restored volume.
   *
   * @param mounted the document from the Pod's ConfigMap, if any
   */
  public synchronized void recover(Optional<ParsedDocument> mounted) throws IOException {
    Optional<InstanceDocument> stored =
        readStored()
            .filter(document ->
                mounted.map(other -> sameInstance(document, other.document())).orElse(true));
    stored.ifPresent(document -> current = document);
    if (mounted.isPresent()
        && stored.filter(existing -> !isNewer(mounted.get().document(), existing)).isEmpty()) {
      persist(mounted.get());
    }
  }

  private static boolean isNewer(InstanceDocument next, InstanceDocument existing) {
    return next.revision() > existing.revision() || addsRestoreFlag(next, existing);
  }

  /**
   * Persists a document. Passing the current one again is allowed.
   *
   * @return the current revision
   * @throws StaleRevisionException if it is older than the current one
   * @throws IllegalArgumentException if it belongs to another instance
   */
  public long accept(ParsedDocument written) throws IOException {
    InstanceDocument document = written.document();
    synchronized (this) {
      InstanceDocument existing = current;
      if (existing != null) {
        if (!sameInstance(existing, document)) {
          throw new IllegalArgumentException(
              "the document is for unit %s, but this unit is %s"
                  .formatted(name(document), name(existing)));
        }
        if (document.revision() < existing.revision()) {
          throw new StaleRevisionException(document.revision(), existing.revision());
        }
        if (document.revision() == existing.revision() && !addsRestoreFlag(document, existing)) {
          return existing.revision();
        }
      }
      persist(written);
    }
    onChange.run();
    return document.revision();
  }

  /**
   * Returns whether a document of the same revision adds that the unit once had data, so that an
   * empty volume must not be initialized. This does not affect a running engine.
   */
  private static boolean addsRestoreFlag(InstanceDocument next, InstanceDocument existing) {
    return next.revision() == existing.revision()
        && next.awaitsRestore()
        && !existing.awaitsRestore();
  }

  private void persist(ParsedDocument written) throws IOException {
    DurableFile.write(file, written.text());
    InstanceDocument document = written.document();
    current = document;
    LOG.info("instance document {} of {}", document.revision(), name(document));
  }

  private Optional<InstanceDocument> readStored() throws IOException {
    try {
      return Optional.of(InstanceDocuments.read(Files.readString(file)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IllegalArgumentException e) {
      LOG.warn("ignoring {}: {}", file, e.getMessage());
      return Optional.empty();
    }
  }

  private static boolean sameInstance(InstanceDocument one, InstanceDocument other) {
    return name(one).equals(name(other));
  }

  private static String name(InstanceDocument document) {
    return document.identity().namespace() + "/" + document.identity().unit();
  }
}
