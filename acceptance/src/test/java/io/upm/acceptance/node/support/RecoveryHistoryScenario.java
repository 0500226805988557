package io.upm.acceptance.node.support;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.upm.acceptance.node.support.HistoryModel.Damage;
import io.upm.acceptance.node.support.HistoryModel.Table;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs a random history of writes, migrations, reloaded dumps, parameter changes and recreated sets
 * against a {@link HistoryModel}. Each recovery returns the model's state from before an accident,
 * and never one from its middle. Or it is refused with candidates, of which one is then followed.
 *
 * <p>{@code -Dupm.history.seed} and {@code -Dupm.history.rounds} choose another history.
 */
public abstract class RecoveryHistoryScenario {
  private static final String SPEC = "storageSize: 2Gi, backup: {store: s3}";
  private static final Pattern CANDIDATE = Pattern.compile(": --before (\\S+)");

  private final String engine;
  private final long seed = Long.getLong("upm.history.seed", 1);
  private final Random random = new Random(seed);
  private final HistoryModel model = new HistoryModel(random);

  /** The states before the accidents that may count as one with the last. */
  private final List<Map<String, Table>> starts = new ArrayList<>();

  private RecoverableSet set;

  private enum Way {
    ACCIDENT,
    TABLES,
    DATABASE,
    RESTORE_POINT,
    TIME
  }

  private enum Interlude {
    NOTHING,
    BACKUP,
    PARAMETER,
    RECREATION
  }

  protected RecoveryHistoryScenario(String engine) {
    this.engine = engine;
  }

  @Test
  public void eachRecoveryEqualsTheModelOrIsRefusedWithCandidates(@TempDir Path directory)
      throws IOException {
    try (var created = new RecoverableSet("acceptance-recover-history", engine, 1, directory)) {
      set = created;
      set.create(SPEC);
      var ways = new ArrayList<Way>();
      var interludes = new ArrayList<Interlude>();
      for (int round = 0; round < Integer.getInteger("upm.history.rounds", 6); round++) {
        runRound(round, draw(ways, Way.values()), draw(interludes, Interlude.values()));
      }
      set.assertNothingIsLeft();
    }
  }

  /** Draws without replacement, so that a short history has each case. */
  private <T> T draw(List<T> remaining, T[] all) {
    if (remaining.isEmpty()) {
      remaining.addAll(List.of(all));
      Collections.shuffle(remaining, random);
    }
    return remaining.removeLast();
  }

  private void runRound(int round, Way way, Interlude interlude) throws IOException {
    if (interlude == Interlude.RECREATION) {
      recreate();
    }
    run(model.write());
    if (interlude == Interlude.BACKUP) {
      set.site.tool.runInProcess("backup", RecoverableSet.NAME).expect(0);
    }
    String point = "round-" + round;
    if (way == Way.RESTORE_POINT || random.nextBoolean()) {
      set.site.tool.runInProcess("restore-point", RecoverableSet.NAME, point).expect(0);
      starts.clear();
    }
    Map<String, Table> before = model.state();
    starts.add(before);
    String time = Instant.now().toString();
    Damage damage = random.nextInt(3) == 0 ? model.reload() : model.migrate();
    String history =
        "seed %d, round %d, %s, %s: %s".formatted(seed, round, interlude, way, damage.statements());
    System.out.println(history);
    run(damage.statements());
    if (interlude == Interlude.PARAMETER) {
      // PostgreSQL replays its WAL only with at least the value that it was written with.
      set.site
          .tool
          .runInProcess("set", RecoverableSet.NAME, "max_connections=" + (60 - round), "--yes")
          .expect(0);
      set.site.awaitReady();
    }

    Map<String, Table> recovered = read(recover(options(way, damage, point, time)));

    assertThat(recovered).as(history).containsKeys(damage.tables().toArray(String[]::new));
    assertThat(way == Way.TIME ? List.of(before) : starts)
        .as("%s%nrecovered %s", history, recovered)
        .anyMatch(state -> state.entrySet().containsAll(recovered.entrySet()));
    for (String name : HistoryModel.NAMES) {
      if (model.state().containsKey(name)) {
        assertThat(readTable("shop", name)).as(history).isEqualTo(model.state().get(name));
      } else if (way != Way.DATABASE) {
        assertThat(readTable("shop", name)).as(history).isEqualTo(recovered.get(name));
        model.put(name, recovered.get(name));
      }
    }
  }

  private List<String> options(Way way, Damage damage, String point, String time)
      throws IOException {
    List<String> tables =
        Stream.concat(
                Stream.of("--database", "shop"),
                damage.tables().stream().flatMap(name -> Stream.of("--table", name)))
            .toList();
    return switch (way) {
      case ACCIDENT ->
          List.of(
              "--accident",
              json(set.recover("-o", "json")).at("/accidents/0/transaction").asText());
      case TABLES -> tables;
      case DATABASE -> List.of("--database", "shop");
      case RESTORE_POINT -> List.of("--restore-point", point);
      case TIME -> Stream.concat(tables.stream(), Stream.of("--until", time)).toList();
    };
  }

  /** After a refusal, it takes the start of the newest accident, which must be a candidate. */
  private JsonNode recover(List<String> options) throws IOException {
    var command = new ArrayList<>(options);
    command.addAll(List.of("-o", "json"));
    Tool.Result result = set.recover(command.toArray(String[]::new));
    if (CANDIDATE.matcher(result.err()).find() && result.err().contains("could be meant")) {
      result.expect(1);
      JsonNode newest = json(set.recover("-o", "json")).at("/groups/0/transactions");
      assertThat(CANDIDATE.matcher(result.err()).results().map(found -> found.group(1)))
          .containsAnyElementsOf(newest.valueStream().map(JsonNode::asText).toList());
      command.addAll(List.of("--before", newest.get(0).asText()));
      result = set.recover(command.toArray(String[]::new));
    }
    return json(result).at("/status/recovered");
  }

  /** Nothing of the deleted database is offered or restored under the name of the new one. */
  private void recreate() throws IOException {
    Tool upm = set.site.tool;
    String earlier = Instant.now().toString();
    upm.runInProcess("delete", RecoverableSet.NAME, "--delete-volumes", "--yes").expect(0);
    set.create(SPEC);
    model.clear();
    starts.clear();

    assertThat(json(set.recover("-o", "json")).path("accidents")).isEmpty();
    set.recoverTable("ta", "--until", earlier).expect(1);
    assertThat(
            upm.runInProcess("restore", "copy", "--from", RecoverableSet.NAME, "--yes")
                .expect(1)
                .err())
        .contains("--backup");
  }

  /** Returns the recovered tables by their original names. */
  private Map<String, Table> read(JsonNode recovered) {
    var tables = new TreeMap<String, Table>();
    String database = recovered.path("database").asText();
    for (JsonNode table : recovered.path("tables")) {
      String name = table.path("name").asText().replace("public.", "");
      // The copy of a database has the copies of earlier rounds too.
      if (database.equals("shop") || HistoryModel.NAMES.contains(name)) {
        Table found = readTable(database, name);
        assertThat(found.amounts()).hasSize(table.path("rows").asInt());
        tables.put(name.substring(0, 2), found);
      }
    }
    return tables;
  }

  private Table readTable(String database, String name) {
    var amounts = new TreeMap<Integer, Integer>();
    for (String row : set.sql(database, "SELECT concat(id, ' ', amount) FROM " + name)) {
      String[] fields = row.split(" ", -1);
      amounts.put(Integer.valueOf(fields[0]), Integer.valueOf(fields[1]));
    }
    List<String> note =
        set.sql(
            database,
            "SELECT 1 FROM information_schema.columns WHERE table_schema = '%s' AND table_name = '%s' AND column_name = 'note'"
                .formatted(set.isMysql ? database : "public", name));
    return new Table(amounts, !note.isEmpty());
  }

  private void run(List<String> statements) {
    set.sql("shop", statements.toArray(String[]::new));
  }

  private static JsonNode json(Tool.Result result) throws IOException {
    return new JsonMapper().readTree(result.expect(0).out());
  }
}
