package io.upm.plugin.kit.backup;

import io.upm.spi.PluginException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Skips manifests that are damaged, fail authentication or need a missing key, so that only the
 * work that needs one of them fails. An unreachable object store still throws.
 */
public final class RefusedManifests {
  private Optional<PluginException> last = Optional.empty();

  /** Returns the result of a read, or empty if its manifest is refused. */
  public <T> Optional<T> skipping(Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (PluginException e) {
      if (e.kind() != PluginException.Kind.USER) {
        throw e;
      }
      last = Optional.of(e);
      return Optional.empty();
    }
  }

  /** Returns why the last skipped manifest was refused. */
  public Optional<PluginException> last() {
    return last;
  }
}
