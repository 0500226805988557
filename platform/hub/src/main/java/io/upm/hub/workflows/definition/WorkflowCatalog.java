package io.upm.hub.workflows.definition;

import io.upm.hub.api.ApiProblem;
import io.upm.hub.store.HubDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;

/** The built-in workflows, and those that administrators have saved. */
public final class WorkflowCatalog {
  /** The workflow that makes one change of the REST API. */
  public static final String CHANGE = "change-database";

  public static final List<String> BUILT_IN =
      List.of(
          CHANGE,
          "restart",
          "start-database",
          "delete-database",
          "upgrade-engine",
          "restore-database",
          "move-database",
          "switch-over-to-standby",
          "upgrade-plugin");

  private static final int MAX_SAVED = 100;

  private final HubDatabase database;
  private final Map<String, Workflow> builtIn = new ConcurrentHashMap<>();

  public WorkflowCatalog(HubDatabase database) {
    this.database = database;
  }

  public List<Workflow> all() {
    List<String> saved =
        database.read(handle ->
            handle
                .select("SELECT source_text FROM workflows ORDER BY name")
                .mapTo(String.class)
                .list());
    return Stream.concat(
            BUILT_IN.stream().map(this::require), saved.stream().map(WorkflowCatalog::parse))
        .toList();
  }

  public Workflow require(String typedName) {
    String name = typedName.strip().toLowerCase(Locale.ROOT);
    if (BUILT_IN.contains(name)) {
      return builtIn.computeIfAbsent(name, _ -> parse(builtInSource(name)));
    }
    return savedSource(name)
        .map(WorkflowCatalog::parse)
        .orElseThrow(() ->
            ApiProblem.notAllowed(
                "workflow",
                typedName,
                "one of "
                    + String.join(
                        ", ",
                        all().stream()
                            .filter(Workflow::requestable)
                            .map(Workflow::name)
                            .toList())));
  }

  public Optional<String> savedSource(String name) {
    return database.read(handle -> savedSource(handle, name));
  }

  private static Optional<String> savedSource(Handle handle, String name) {
    return handle
        .select("SELECT source_text FROM workflows WHERE name = ?", name)
        .mapTo(String.class)
        .findOne();
  }

  /**
   * @param check gets the source that is replaced, within the transaction
   */
  public void save(Workflow workflow, Consumer<Optional<String>> check) {
    database.change(handle -> {
      check.accept(savedSource(handle, workflow.name()));
      delete(handle, workflow.name());
      if (handle.select("SELECT COUNT(*) FROM workflows").mapTo(Integer.class).one() >= MAX_SAVED) {
        throw ApiProblem.conflict(
            "The hub keeps at most %d workflows. Delete one first.".formatted(MAX_SAVED));
      }
      handle.execute(
          "INSERT INTO workflows (name, source_text) VALUES (?, ?)",
          workflow.name(),
          workflow.source());
    });
  }

  /**
   * @param check gets the source that is deleted, within the transaction
   */
  public void delete(String name, Consumer<Optional<String>> check) {
    database.change(handle -> {
      check.accept(savedSource(handle, name));
      delete(handle, name);
    });
  }

  private static void delete(Handle handle, String name) {
    handle.execute("DELETE FROM workflows WHERE name = ?", name);
  }

  public static String builtInSource(String name) {
    try (InputStream file =
        WorkflowCatalog.class.getResourceAsStream("/workflows/" + name + ".yaml")) {
      if (file == null) {
        throw new IllegalStateException("The hub's jar lacks the workflow " + name);
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Workflow parse(String source) {
    return WorkflowParser.parse(source, WorkflowParser.Routes.UNCHECKED);
  }
}
