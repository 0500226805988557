package io.upm.plugin.postgresql.provision;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A user's privilege in a database. It applies to all current and future objects in it. */
public enum DatabasePrivilege {
  ALL(""),
  CONNECT("DATABASE CONNECT,SCHEMA USAGE"),
  CREATE("DATABASE CREATE,SCHEMA CREATE"),
  DELETE("TABLE DELETE"),
  EXECUTE("ROUTINE EXECUTE"),
  INSERT("TABLE INSERT,SEQUENCE USAGE"),
  REFERENCES("TABLE REFERENCES"),
  SELECT("TABLE SELECT,SEQUENCE SELECT"),
  TEMPORARY("DATABASE TEMPORARY"),
  TRIGGER("TABLE TRIGGER"),
  TRUNCATE("TABLE TRUNCATE"),
  UPDATE("TABLE UPDATE,SEQUENCE UPDATE");

  private final String objectPrivileges;

  DatabasePrivilege(String objectPrivileges) {
    this.objectPrivileges = objectPrivileges;
  }

  /**
   * Returns comma-separated pairs of an object type and a privilege. They always include CONNECT,
   * without which the others are useless.
   */
  String grants() {
    return Stream.of(values())
        .filter(privilege ->
            privilege != ALL && (this == ALL || privilege == this || privilege == CONNECT))
        .map(privilege -> privilege.objectPrivileges)
        .collect(Collectors.joining(","));
  }
}
