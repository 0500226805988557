package io.upm.agent.document;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the instance document from the Pod's ConfigMap, which Kubernetes updates while it is
 * mounted.
 */
public final class MountedDocument {
  private static final Logger LOG = LoggerFactory.getLogger(MountedDocument.class);

  private final Path file;
  private String lastText = "";

  public MountedDocument(Path file) {
    this.file = file;
  }

  /** Returns the document, or empty if it is missing or unreadable. */
  public Optional<ParsedDocument> read() {
    try {
      lastText = Files.readString(file);
      return Optional.of(ParsedDocument.read(lastText));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("ignoring {}: {}", file, e.getMessage());
      return Optional.empty();
    }
  }

  /** Passes the document to the store if its text has changed since the last read. */
  public void offerIfChanged(DocumentStore store) {
    try {
      if (!Files.exists(file) || Files.readString(file).equals(lastText)) {
        return;
      }
      Optional<ParsedDocument> document = read();
      if (document.isPresent()) {
        store.accept(document.get());
      }
    } catch (StaleRevisionException e) {
      LOG.debug("mounted document: {}", e.getMessage());
    } catch (IOException | IllegalArgumentException e) {
      LOG.warn("mounted document: {}", e.getMessage());
    }
  }
}
