package io.upm.plugin.postgresql.client;

/** Parts of the catalog queries that find users' code. They work from PostgreSQL 12 on. */
public final class OwnerCode {
  /**
   * Selects the catalog, OID and tree of the expressions that the server plans when it uses a table
   * or a domain.
   */
  public static final String TABLE_EXPRESSIONS =
      """
      SELECT d.tableoid, d.oid, adbin::text FROM pg_attrdef d JOIN pg_attribute ON (attrelid, attnum) = (adrelid, adnum) WHERE attgenerated <> ''
      UNION ALL SELECT tableoid, oid, conbin::text FROM pg_constraint WHERE conbin IS NOT NULL
      UNION ALL SELECT 'pg_class'::regclass, indexrelid, concat(indexprs, indpred) FROM pg_index
      UNION ALL SELECT 'pg_class'::regclass, partrelid, partexprs::text FROM pg_partitioned_table
      """;

  /** A FROM item with the functions that the column {@code tree} calls, as {@code p}. */
  public static final String CALLS =
      "regexp_matches(tree, 'funcid ([0-9]+)', 'g') called JOIN pg_proc p ON p.oid = called[1]::oid";

  /**
   * The condition for a built-in function {@code p} that can act for whoever chooses its arguments,
   * such as {@code query_to_xml}.
   */
  public static final String HAS_EFFECTS =
      "(p.provolatile = 'v' AND p.proname <> 'clock_timestamp' OR p.provolatile = 's' AND p.proname ~ '_to_xml|_(in|recv)$|^pg_input_|^(crosstab|connectby|xpath_table)')";

  /** The event triggers whose functions belong to ordinary roles. A condition may follow. */
  public static final String EVENT_TRIGGERS =
      " FROM pg_event_trigger JOIN pg_proc p ON p.oid = evtfoid JOIN pg_roles r ON r.oid = proowner WHERE NOT rolsuper";

  /** Those of them that no setting turns off for UPM's sessions. */
  public static final String UNSTOPPABLE_EVENT_TRIGGERS =
      EVENT_TRIGGERS
          + " AND evtenabled IN ('A', 'R') AND current_setting('server_version_num')::int < 170000";

  private OwnerCode() {}
}
