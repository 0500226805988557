package io.upm.plugin.postgresql.importing;

import static io.upm.plugin.postgresql.importing.ImportCatalog.column;

import io.upm.plugin.kit.client.SqlSession;
import io.upm.plugin.kit.importing.ImportFindings;
import io.upm.plugin.postgresql.client.Quoted;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * The owner of the empty database that an import replaces, such as that of {@code upm create
 * --database}. Imported objects keep their owners, with one exception. If the source's tables all
 * belong to a role named like UPM's superuser, only that superuser could use them here, so this
 * owner gets them.
 *
 * @param sourceOwners the roles that own the source's tables, views and sequences
 * @param superuser the name of UPM's superuser
 */
record DeclaredOwner(String name, List<String> sourceOwners, String superuser) {
  /**
   * Indexes, row types and the sequences of columns follow their tables. The functions of event
   * triggers stay, because they run for the superuser's DDL too.
   */
  private static final String TRANSFERS =
      """
      SELECT format('ALTER %%s %%s OWNER TO ', CASE class WHEN 'pg_proc'::regclass THEN 'routine' ELSE type END, identity) FROM (
          SELECT tableoid, oid, oid, nspowner FROM pg_namespace
          UNION ALL SELECT tableoid, oid, relnamespace, relowner FROM pg_class WHERE relkind IN ('r', 'p', 'v', 'm', 'f', 'S')
          UNION ALL SELECT tableoid, oid, pronamespace, proowner FROM pg_proc WHERE prorettype <> 'event_trigger'::regtype
          UNION ALL SELECT tableoid, oid, typnamespace, typowner FROM pg_type) o(class, oid, namespace, owner),
        pg_identify_object(class, oid, 0)
      WHERE namespace IN %s AND pg_get_userbyid(owner) = current_user
        AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = class AND objid = o.oid AND objsubid = 0
          AND (deptype IN ('e', 'i') OR deptype = 'a' AND type = 'sequence'))
      """
          .formatted(ImportCatalog.SCHEMAS);

  DeclaredOwner {
    sourceOwners = List.copyOf(sourceOwners);
  }

  /** Returns empty if the target database doesn't exist, or belongs to a superuser. */
  static Optional<DeclaredOwner> find(SqlSession source, SqlSession local, String database)
      throws SQLException {
    List<String> sourceOwners =
        column(
            source,
            "SELECT DISTINCT pg_get_userbyid(relowner)"
                + ImportCatalog.RELATIONS
                + "AND relkind IN ('r', 'p', 'v', 'm', 'f', 'S') ORDER BY 1");
    String superuser = local.value("SELECT current_user");
    return local
        .rows(
            "SELECT rolname FROM pg_database JOIN pg_roles r ON r.oid = datdba WHERE NOT rolsuper AND datname::text = ?",
            database)
        .stream()
        .findFirst()
        .map(row -> new DeclaredOwner(row.getOrDefault("rolname", ""), sourceOwners, superuser));
  }

  /** With a second owner, views could lose their access to its tables. */
  boolean replacesSuperuser() {
    return sourceOwners.equals(List.of(superuser));
  }

  /** Says beforehand whether this owner can use the imported tables. */
  void report(ImportFindings findings) {
    if (replacesSuperuser()) {
      findings.omit(
          "The ownership of role %s is not kept. Its objects go to %s, the owner of the UnitSet's database."
              .formatted(superuser, name));
    } else {
      findings.omitFor(
          sourceOwners.stream().filter(owner -> !owner.equals(name)).toList(),
          "User "
              + name
              + " owns the UnitSet's database, but gets no access to the tables of these roles: %s."
              + " Set the Database's spec.owner to one of them, or declare a DatabaseUser with grants.");
    }
  }

  /** Takes over the superuser's objects in the imported database, if that is the rule. */
  void adoptObjects(SqlSession imported) throws SQLException {
    if (replacesSuperuser()) {
      for (String statement : column(imported, TRANSFERS)) {
        imported.run(statement + Quoted.identifier(name));
      }
    }
  }
}
