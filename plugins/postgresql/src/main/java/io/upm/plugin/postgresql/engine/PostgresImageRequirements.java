package io.upm.plugin.postgresql.engine;

import io.upm.plugin.postgresql.PostgresEngine;
import io.upm.plugin.postgresql.archive.ArchiveSettings;
import io.upm.plugin.postgresql.archive.BaseBackups;
import io.upm.plugin.postgresql.client.PostgresPrograms;
import io.upm.spi.instance.ImageRequirement;
import io.upm.spi.instance.Instance;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists the programs that the server, the actions and the enabled features need in the image. */
record PostgresImageRequirements(Instance instance) {
  List<ImageRequirement> all() {
    var all = new ArrayList<>(forActions());
    Stream.of("postgres", "initdb", "pg_ctl", "pg_controldata", "psql")
        .map(this::postgresProgram)
        .forEach(all::add);
    // These detect a change of the collation libraries, and rebuild the indexes.
    Stream.of("ldd", "getconf", "xargs").map(ImageRequirement::program).forEach(all::add);
    if (PostgresEngine.isReplicated(instance.mode())) {
      Stream.of("pg_basebackup", "pg_verifybackup", "pg_rewind", "pg_waldump")
          .forEach(name -> all.add(postgresProgram(name).forFeature("replication")));
    }
    if (ArchiveSettings.of(instance).isEnabled()) {
      Stream.concat(
              Stream.of(postgresProgram("pg_waldump")),
              Stream.of("grep", "tail", "cut").map(ImageRequirement::program))
          .forEach(program -> all.add(program.forFeature("point-in-time recovery")));
    }
    return all;
  }

  private List<ImageRequirement> forActions() {
    return List.of(
        postgresProgram("pg_basebackup").forActions(BaseBackups.METHOD),
        ImageRequirement.program("bash").forActions("restore-database"),
        ImageRequirement.program("head").forActions("restore-database"),
        postgresProgram("pg_dump").forActions("logical-backup", "import-start"),
        postgresProgram("pg_dumpall").forActions("logical-backup"),
        postgresProgram("pg_restore").forActions("restore-database", "import-start"),
        postgresProgram("pg_amcheck").forActions("check-data"));
  }

  private ImageRequirement postgresProgram(String name) {
    return ImageRequirement.program(PostgresPrograms.of(instance).folder().resolve(name).toString())
        .withAdvice(
            "If the image has PostgreSQL's programs in another folder, set PG_BIN in spec.env.");
  }
}
