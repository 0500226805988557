package io.upm.plugin.kafka.engine;

import io.upm.plugin.kafka.KafkaEngine;
import io.upm.plugin.kit.upgrade.ImageVersion;
import io.upm.plugin.kit.upgrade.TrialStart;
import io.upm.spi.PluginException;
import io.upm.spi.engine.EngineVersion;
import io.upm.spi.instance.Instance;
import io.upm.spi.instance.ProcessRunner;
import io.upm.spi.instance.ProcessSpec;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that an image's Kafka runs, accepts a node's settings, and can read its metadata. */
final class KafkaImageCheck {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final ImageVersion VERSION =
      new ImageVersion(KafkaEngine.DESCRIPTOR, Pattern.compile("Kafka (\\d+\\.\\d+\\.\\d+)"));
  private static final Pattern MINIMUM = Pattern.compile("reads metadata from (\\d+\\.\\d+)");

  private KafkaImageCheck() {}

  static void run(NodeStart node, EngineVersion from) {
    Instance instance = node.instance();
    ProcessSpec settings = node.checkAll(instance.layout().config());
    ProcessRunner.Result info = node.processes().run(node.imageInfo(), new byte[0], TIMEOUT);
    VERSION.check(instance, info);
    requireReadableMetadata(info.output(), from);
    ProcessRunner.Result result = node.processes().run(settings, new byte[0], TIMEOUT);
    if (!result.succeeded()) {
      throw TrialStart.refusal(instance, ImageVersion.describe(result));
    }
  }

  /** A cluster's metadata.version is at most that of the release that it runs. */
  static void requireReadableMetadata(String imageInfo, EngineVersion from) {
    Matcher minimum = MINIMUM.matcher(imageInfo);
    if (minimum.find() && from.before(minimum.group(1))) {
      throw PluginException.user(
          ("The image needs a metadata.version of at least %1$s, which %2$s doesn't support."
                  + " Upgrade to %1$s first, and wait until UPM has raised metadata.version.")
              .formatted(minimum.group(1), from));
    }
  }
}
