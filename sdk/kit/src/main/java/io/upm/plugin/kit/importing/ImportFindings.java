package io.upm.plugin.kit.importing;

import io.upm.plugin.kit.FileWork;
import io.upm.spi.capability.ImportCapability;
import io.upm.spi.capability.ImportParameters;
import io.upm.spi.instance.Instance;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of the check before an import. Each finding is a message of complete sentences. */
public final class ImportFindings {
  private static final int LISTED_NAMES = 10;

  private final List<String> blockers = new ArrayList<>();
  private final List<String> omissions = new ArrayList<>();
  private String summary = "";

  /** Says what would be imported. */
  public void summarize(String databases, int tables, long bytes) {
    summary = "The import copies %s with %d tables (%s).".formatted(databases, tables, size(bytes));
  }

  /** Says what would be imported, for an engine without tables. */
  public void summarize(String message) {
    summary = message;
  }

  /** Adds a reason why the import can't start, if the condition holds. */
  public void blockIf(boolean condition, String message) {
    if (condition) {
      blockers.add(message);
    }
  }

  /** Adds a blocker unless there are no names. They replace the message's {@code %s}. */
  public void blockFor(List<String> names, String message) {
    blockIf(!names.isEmpty(), message.replace("%s", list(names)));
  }

  /**
   * Like {@link #blockFor}, for users' code that would gain privileges. With the user's consent, it
   * is only reported.
   */
  public void blockUnlessTrusted(ImportParameters parameters, List<String> names, String message) {
    if (parameters.trustsOwners()) {
      omitFor(names, message);
    } else {
      blockFor(names, message + " If you trust their owners, add --trust-owners instead.");
    }
  }

  /** Adds a blocker for each kind of data, unless the user has accepted its omission. */
  public void blockUnlessAccepted(ImportParameters parameters, List<OmittedData> found) {
    for (OmittedData data : found) {
      if (data.isAccepted(parameters)) {
        omit(data.describeAcceptance());
      } else {
        blockers.add(data.describeRefusal());
      }
    }
  }

  /** Adds a blocker if the data volume is too small. */
  public void requireSpace(Instance instance, long bytes) {
    long free =
        FileWork.get(
            "the volume's free space can't be read",
            () -> Files.getFileStore(instance.layout().data()).getUsableSpace());
    blockIf(
        bytes > free,
        "The import needs about %s, but the data volume has only %s free. Expand it."
            .formatted(size(bytes), size(free)));
  }

  /** Adds something that the import leaves behind. */
  public void omit(String message) {
    omissions.add(message);
  }

  /** Adds an omission unless there are no names. They replace the message's {@code %s}. */
  public void omitFor(List<String> names, String message) {
    if (!names.isEmpty()) {
      omit(message.replace("%s", list(names)));
    }
  }

  /** Returns the reasons why the import can't start. */
  public List<String> blockers() {
    return List.copyOf(blockers);
  }

  /** Returns all that was added. */
  public ImportCapability.Findings result() {
    return new ImportCapability.Findings(summary, blockers, omissions);
  }

  /** Lists the first names on one line. */
  public static String list(List<String> names) {
    String first =
        names.stream().limit(LISTED_NAMES).collect(Collectors.joining(", ")).replaceAll("\\R", " ");
    return names.size() > LISTED_NAMES
        ? "%s and %d more".formatted(first, names.size() - LISTED_NAMES)
        : first;
  }

  /** Returns the sorted keys whose values differ, or that only one map has. */
  public static List<String> differingKeys(Map<String, ?> one, Map<String, ?> other) {
    return Stream.concat(one.keySet().stream(), other.keySet().stream())
        .filter(key -> !Objects.equals(one.get(key), other.get(key)))
        .distinct()
        .sorted()
        .toList();
  }

  /** Formats a number of bytes. */
  public static String size(long bytes) {
    return bytes >= 10L << 30
        ? (bytes >> 30) + " GiB"
        : bytes >= 10L << 20 ? (bytes >> 20) + " MiB" : (bytes >> 10) + " KiB";
  }
}
