package io.upm.plugin.mysql.dump;

import io.upm.plugin.mysql.client.Sql;

/**
 * A stored column, and the expression with which the server prints its values as SQL.
 *
 * @param type the name of its data type, without a length
 * @param charset empty unless it holds text
 */
record DumpedColumn(String name, String type, String charset) {
  /**
   * Whether the JSON scalar {@code node} changes its type or its digits when its text is parsed.
   */
  private static final String IS_CHANGED_BY_TEXT =
      """
      JSON_TYPE(node) NOT IN ('OBJECT', 'ARRAY', 'STRING', 'BOOLEAN', 'NULL')
        AND (JSON_TYPE(CAST(CONCAT(node) AS JSON)) <> JSON_TYPE(node) OR CAST(CONCAT(node) AS JSON) <> node)\
      """;

  /**
   * Prints a document as its text, with a JSON_REPLACE for each scalar that the text doesn't
   * preserve. Finding those is slow, so it is done only if the parsed text prints differently or
   * has another size. A partial update can change the size alone, and then a path that doesn't
   * exist is replaced.
   */
  private static final String DOCUMENT =
      """
      IF(CONCAT(CAST(CONCAT(%1$s) AS JSON)) = CONCAT(%1$s) AND JSON_STORAGE_SIZE(CONCAT(%1$s)) = JSON_STORAGE_SIZE(%1$s),
        QUOTE(%1$s),
        CONCAT('JSON_REPLACE(', QUOTE(%1$s), IFNULL((
          WITH RECURSIVE nodes (path, node) AS (
            SELECT CAST('$' AS CHAR(1000000)), %1$s
            UNION ALL SELECT CONCAT(path, '[', n - 1, ']'), item
              FROM nodes, JSON_TABLE(node, '$[*]' COLUMNS (n FOR ORDINALITY, item JSON PATH '$')) items WHERE JSON_TYPE(item) <> 'STRING'
            UNION ALL SELECT CONCAT(path, '.', label), JSON_EXTRACT(node, CONCAT('$.', label))
              FROM nodes, JSON_TABLE(JSON_KEYS(node), '$[*]' COLUMNS (label JSON PATH '$')) labels
              WHERE JSON_TYPE(JSON_EXTRACT(node, CONCAT('$.', label))) <> 'STRING')
          SELECT GROUP_CONCAT(',', QUOTE(path), ',', CASE
              WHEN JSON_TYPE(node) = 'DECIMAL' AND CONCAT(node) NOT REGEXP '[.].{31}|([0-9][.]?){66}' THEN CONCAT('CAST(', node, ' AS DECIMAL(65,', LENGTH(SUBSTRING(node, LOCATE('.', CONCAT(node, '.')) + 1)), '))')
              WHEN JSON_TYPE(node) IN ('DOUBLE', 'UNSIGNED INTEGER', 'DATE') THEN CONCAT('CAST(', QUOTE(JSON_UNQUOTE(node)), ' AS ', JSON_TYPE(node), ')')
              WHEN JSON_TYPE(node) IN ('TIME', 'DATETIME') THEN CONCAT('CAST(', node, ' AS ', JSON_TYPE(node), '(6))')
              WHEN node LIKE '"base64:type15:%%' THEN CONCAT('X', QUOTE(HEX(FROM_BASE64(SUBSTRING(JSON_UNQUOTE(node), 15)))))
              ELSE CONCAT(node) END SEPARATOR '')
          FROM nodes WHERE %2$s), ',"$[999999999]",0'), ')'))\
      """;

  /**
   * Returns an expression for the value's SQL, which has no line break. The table's alias is {@code
   * t}.
   */
  String literal() {
    String column = reference();
    // REPLACE is faster on bytes, and no UTF-8 character contains the byte of a line break.
    String quoted =
        "REPLACE(REPLACE(CAST(QUOTE(CONVERT(%s USING utf8mb4)) AS BINARY), '\\n', '\\\\n'), '\\r', '\\\\r')"
            .formatted(column);
    String value =
        switch (type) {
          case "float" -> "QUOTE(CAST(%s AS DOUBLE))".formatted(column);
          case "enum", "set", "bit" -> "CAST(%s AS UNSIGNED)".formatted(column);
          case "json" -> DOCUMENT.formatted(column, IS_CHANGED_BY_TEXT);
          case "tinyint", "smallint", "mediumint", "int", "bigint", "decimal" ->
              "CONCAT(%s)".formatted(column);
          case "double", "date", "time", "datetime", "timestamp", "year" ->
              "QUOTE(%s)".formatted(column);
          default ->
              charset.startsWith("utf8") ? quoted : "CONCAT('X', QUOTE(HEX(%s)))".formatted(column);
        };
    // IS NULL would be true for a zero date in some columns, and a vector can't be compared.
    String isNull = (type.equals("vector") ? "LENGTH(%s)".formatted(column) : column) + " <=> NULL";
    return "CAST(IF(%s, 'NULL', %s) AS BINARY)".formatted(isNull, value);
  }

  /** Returns an expression for roughly the length of {@link #literal}. */
  String estimatedLength() {
    return "IFNULL(%s(%s), 0)"
        .formatted(type.equals("json") ? "JSON_STORAGE_SIZE" : "LENGTH", reference());
  }

  private String reference() {
    return "t." + Sql.quoted(name);
  }
}
