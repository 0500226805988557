package io.upm.plugin.elasticsearch.account;

import io.upm.plugin.elasticsearch.Distribution;
import io.upm.plugin.elasticsearch.ElasticsearchEngine;
import io.upm.plugin.elasticsearch.client.LocalServer;
import io.upm.plugin.elasticsearch.client.OperatorIdentity;
import io.upm.plugin.elasticsearch.client.PasswordHashes;
import io.upm.plugin.elasticsearch.config.FlatFile;
import io.upm.plugin.elasticsearch.config.JsonValue;
import io.upm.plugin.elasticsearch.config.NodeFiles;
import io.upm.spi.Password;
import io.upm.spi.engine.SetGroup;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Writes the files of Elasticsearch's file realm and service tokens. They contain UPM's user, the
 * administrator, Kibana's token, and the new passwords of declared users during a rotation.
 */
public record FileRealm(NodeFiles files) {
  /** The name of Kibana's service account token. */
  public static final String KIBANA_TOKEN = "elastic/kibana/upm";

  static final String SUPERUSER = "superuser";
  private static final String ADMIN_HASH = "admin-hash";
  private static final String ROTATING = "rotating-users.json";

  boolean hasAdminPassword(Password password) {
    return PasswordHashes.matches(password, FlatFile.readText(files.state(ADMIN_HASH)));
  }

  public void setAdminPassword(Password password) {
    if (!hasAdminPassword(password)) {
      FlatFile.writeText(files.state(ADMIN_HASH), PasswordHashes.of(password));
    }
    install();
  }

  /** Returns the name, hash and roles of each declared user that has a second password. */
  public Map<String, Map<String, String>> rotatingUsers() {
    var users = new TreeMap<String, Map<String, String>>();
    JsonValue.parse(FlatFile.readText(files.state(ROTATING)))
        .fields()
        .forEach((key, user) -> users.put(key, user.flatten()));
    return users;
  }

  public void storeRotatingUsers(Map<String, Map<String, String>> users) {
    FlatFile.write(files.state(ROTATING), users);
    install();
  }

  public void install() {
    if (Distribution.isOpenSearch(files.instance())
        || files.clusterSecret(SetGroup.OPERATOR).isEmpty()) {
      return;
    }
    String admin = files.instance().user(ElasticsearchEngine.ADMIN);
    var hashes = new TreeMap<String, String>();
    var usersByRole = new TreeMap<>(Map.of(SUPERUSER, OperatorIdentity.USER + "," + admin));
    for (JsonValue user :
        JsonValue.parse(FlatFile.readText(files.state(ROTATING))).fields().values()) {
      hashes.put(user.text("name"), user.text("hash"));
      for (String role : user.text("roles").split(",", -1)) {
        usersByRole.merge(role, user.text("name"), (some, more) -> some + "," + more);
      }
    }
    hashes.put(admin, FlatFile.readText(files.state(ADMIN_HASH)));
    hashes.put(
        OperatorIdentity.USER, PasswordHashes.ofToken(new LocalServer(files).identity().token()));
    write("users_roles", usersByRole);
    write("users", hashes);
    write(
        "service_tokens",
        Map.of(
            KIBANA_TOKEN,
            PasswordHashes.ofToken(Password.of(files.clusterSecret(SetGroup.CLIENT_TOKEN)))));
  }

  private void write(String file, Map<String, String> lines) {
    FlatFile.writeText(
        files.config(file),
        lines.entrySet().stream()
            .map(line -> line.getKey() + ":" + line.getValue() + "\n")
            .collect(Collectors.joining()));
  }
}
