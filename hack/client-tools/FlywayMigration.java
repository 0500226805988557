import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.flywaydb.core.Flyway;

/** Runs one migration. The arguments are the JDBC URL, user, password, schema and script. */
final class FlywayMigration {
  public static void main(String[] arguments) throws IOException {
    Path folder = Files.createTempDirectory("flyway");
    Path script = Files.writeString(folder.resolve("V1__test.sql"), arguments[4]);
    try {
      Flyway.configure()
          .dataSource(arguments[0], arguments[1], arguments[2])
          .schemas(arguments[3])
          .locations("filesystem:" + folder)
          .load()
          .migrate();
    } finally {
      Files.delete(script);
      Files.delete(folder);
    }
  }
}
