package io.upm.plugin.elasticsearch;

import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Describes a node whose volumes are in one folder. */
public final class SampleNode {
  private SampleNode() {}

  public static Instance at(Path root, String mode, Map<String, String> variables) {
    return new Instance(
        new Instance.Identity("shop", "search", "search-0", 0, "search-0"),
        EngineVersion.parse("9.5.3"),
        mode,
        new Limits(4L << 30, 0),
        new Layout(
            root,
            root.resolve("config"),
            root.resolve("run"),
            Map.of("secure-settings", root.resolve("secure"), "config-files", root)),
        variables,
        Map.of(),
        List.of());
  }
}
