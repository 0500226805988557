package io.upm.acceptance.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The pages that users read, and the manifests in them. */
public final class Pages {
  /** The first line of a block that holds chart values instead of manifests. */
  public static final String VALUES = "# values.yaml";

  private static final Path ROOT = Path.of("..");
  static final Path README = ROOT.resolve("README.md");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)");
  private static final Pattern BLOCK =
      Pattern.compile("^( *)```yaml\\n(.*?)^ *```", Pattern.MULTILINE | Pattern.DOTALL);

  private Pages() {}

  /**
   * One block of YAML.
   *
   * @param place the page, and the block's number on that page
   */
  public record Block(String place, String text) {
    @Override
    public String toString() {
      return place;
    }
  }

  /** Returns the README and all Markdown files under {@code docs}. */
  public static List<Path> all() {
    try (Stream<Path> pages = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(Stream.of(README), pages)
          .filter(page -> page.toString().endsWith(".md"))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static List<Block> manifests() {
    return blocks().stream().filter(block -> !block.text().startsWith(VALUES)).toList();
  }

  /** Returns the blocks that hold chart values. */
  public static List<Block> values() {
    return blocks().stream().filter(block -> block.text().startsWith(VALUES)).toList();
  }

  /** Returns whether a page's relative link leads to a file, and to its anchor if it names one. */
  static boolean resolves(Path page, String link) {
    String[] fileAndAnchor = link.split("#", 2);
    Path target = fileAndAnchor[0].isEmpty() ? page : page.resolveSibling(fileAndAnchor[0]);
    return Files.exists(target)
        && (fileAndAnchor.length == 1 || hasAnchor(read(target), fileAndAnchor[1]));
  }

  private static boolean hasAnchor(String text, String anchor) {
    return text.contains("<a id=\"" + anchor + "\">")
        || HEADING
            .matcher(text)
            .results()
            .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
            .anyMatch(title -> title.replaceAll("[^\\w -]", "").replace(' ', '-').equals(anchor));
  }

  static String read(Path page) {
    try {
      return Files.readString(page);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<Block> blocks() {
    var blocks = new ArrayList<Block>();
    for (Path page : all()) {
      Matcher matcher = BLOCK.matcher(read(page));
      for (int number = 1; matcher.find(); number++) {
        String place = "%s, block %d".formatted(ROOT.relativize(page), number);
        blocks.add(new Block(place, matcher.group(2).indent(-matcher.group(1).length())));
      }
    }
    return blocks;
  }
}
