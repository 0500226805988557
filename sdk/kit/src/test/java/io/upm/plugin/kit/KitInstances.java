package io.upm.plugin.kit;

import io.upm.spi.engine.EngineVersion;
import io.upm.spi.engine.Limits;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.Layout;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** An instance of no engine in particular. */
public final class KitInstances {
  private KitInstances() {}

  public static Instance with(long mebibytes, Map<String, Path> volumes) {
    return on(Path.of("/any"), mebibytes, volumes);
  }

  public static Instance onVolume(Path data) {
    return on(data, 0, Map.of());
  }

  private static Instance on(Path folder, long mebibytes, Map<String, Path> volumes) {
    return new Instance(
        new Instance.Identity("shop", "a", "a-0", 0, "a-0"),
        EngineVersion.parse("1.0.0"),
        "",
        new Limits(mebibytes << 20, 0),
        new Layout(folder, folder, folder, volumes),
        Map.of(),
        Map.of(),
        List.of());
  }
}
