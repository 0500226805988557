package io.upm.plugin.postgresql.config;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A library that a setting names for preloading, and where the server looks for it (dfmgr.c). Has
 * no side effects.
 *
 * @param setting such as {@code shared_preload_libraries}
 */
public record PreloadedLibrary(String setting, String name) {
  private static final String LOCAL = "local_preload_libraries";
  private static final String LIBDIR = "$libdir";
  private static final String PLUGINS = LIBDIR + "/plugins/";

  /** An item of a list: in double quotes, or up to the next comma. */
  private static final Pattern ITEM = Pattern.compile("\"((?:[^\"]|\"\")*+)\"|[^,\\s][^,]*");

  /** Returns all libraries that these settings name. */
  public static List<PreloadedLibrary> in(Map<String, String> settings) {
    return Stream.of("shared_preload_libraries", "session_preload_libraries", LOCAL)
        .flatMap(setting ->
            ITEM.matcher(settings.getOrDefault(setting, ""))
                .results()
                .map(item ->
                    item.group(1) == null
                        ? item.group().strip()
                        : item.group(1).replace("\"\"", "\""))
                .map(name -> new PreloadedLibrary(setting, name)))
        .toList();
  }

  /** Returns the files of which one must exist, or none for a name that the server refuses. */
  public List<String> files(String libdir, String searchPath) {
    return candidatePaths(searchPath)
        .map(path -> path.startsWith(LIBDIR) ? libdir + path.substring(LIBDIR.length()) : path)
        .flatMap(path -> Stream.of(path + ".so", path))
        .toList();
  }

  private Stream<String> candidatePaths(String searchPath) {
    if (setting.equals(LOCAL)) {
      String plain = name.startsWith(PLUGINS) ? name.substring(PLUGINS.length()) : name;
      return plain.contains("/") ? Stream.empty() : Stream.of(PLUGINS + plain);
    }
    return name.contains("/")
        ? Stream.of(name)
        : Stream.of(searchPath.split(":", -1)).map(folder -> folder + "/" + name);
  }

  /** What the setting accepts, for a message. */
  public String allowed(String libdir, String searchPath) {
    return setting.equals(LOCAL)
        ? ("libraries that the image has in %s/plugins; use session_preload_libraries"
                + " for the others")
            .formatted(libdir)
        : "libraries that the image has in " + searchPath.replace(LIBDIR, libdir);
  }
}
