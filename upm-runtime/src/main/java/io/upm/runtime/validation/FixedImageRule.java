package io.upm.runtime.validation;

import io.upm.runtime.engine.ImageName;
import io.upm.runtime.validation.SetSubject.SupportedVersion;
import io.upm.spi.Problem;
import io.upm.spi.engine.EngineDescriptor;
import io.upm.spi.engine.EngineVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses another release series while {@code spec.image} stays the same. Such a change replaces no
 * Pod, so the upgrade would look complete, and the engine's next start could fail.
 *
 * <p>A series that any unit already has with this image is accepted. So the rule refuses only
 * changes, and {@code spec.version} can follow an image that was changed first.
 */
final class FixedImageRule {
  private FixedImageRule() {}

  static Optional<Problem> check(SetSubject subject) {
    String image = subject.spec().image();
    if (image == null) {
      return Optional.empty();
    }
    // A name with {version} matches no unit's image.
    List<EngineVersion> inImage =
        subject.surroundings().images().stream()
            .filter(existing -> ImageName.isSame(existing.name(), image.strip()))
            .flatMap(existing -> Stream.of(existing.running(), existing.declared()))
            .toList();
    return subject
        .supportedVersion()
        .filter(desired -> !inImage.isEmpty() && !includesSeries(inImage, desired))
        .map(desired ->
            new Problem(
                "spec.image",
                image,
                "use an image that contains version %s, or revert spec.version, because the units run %s with this image"
                    .formatted(desired.version(), inImage.getFirst())));
  }

  /** Only the numbers count, because a unit may be older than its plugin's editions. */
  private static boolean includesSeries(List<EngineVersion> versions, SupportedVersion desired) {
    EngineDescriptor engine = desired.engine().descriptor();
    return versions.stream()
        .map(version -> new EngineVersion(version.numbers(), desired.version().suffix()))
        .map(engine::seriesOf)
        .anyMatch(engine.seriesOf(desired.version())::equals);
  }
}
