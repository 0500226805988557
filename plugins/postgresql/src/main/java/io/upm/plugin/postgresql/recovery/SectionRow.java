package io.upm.plugin.postgresql.recovery;

import io.upm.spi.capability.TableName;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * A row of a recovery's plan or marker. Its text form is one line of ASCII, which every server
 * encoding can store.
 */
record SectionRow(String section, Map<String, String> columns) {
  String text(String column) {
    return Objects.requireNonNull(columns.get(column), column);
  }

  boolean isTrue(String column) {
    return text(column).equals("t");
  }

  int number(String column) {
    return Integer.parseInt(text(column));
  }

  List<String> list(String column) {
    return List.of(text(column).split(",", -1));
  }

  SectionRow with(String column, String value) {
    var changed = new HashMap<>(columns);
    changed.put(column, value);
    return new SectionRow(section, changed);
  }

  TableName table() {
    return new TableName(text("schema"), text("name"));
  }

  static String encode(List<SectionRow> rows) {
    var text = new StringBuilder();
    for (SectionRow row : rows) {
      text.append(row.section);
      row.columns.forEach((name, value) ->
          text.append(' ')
              .append(name)
              .append(' ')
              .append(URLEncoder.encode(value, StandardCharsets.UTF_8)));
      text.append('\n');
    }
    return text.toString();
  }

  static SectionRow decode(String line) {
    String[] words = line.split(" ", -1);
    var columns = new HashMap<String, String>();
    for (int at = 1; at < words.length; at += 2) {
      columns.put(words[at], URLDecoder.decode(words[at + 1], StandardCharsets.UTF_8));
    }
    return new SectionRow(words[0], columns);
  }
}
