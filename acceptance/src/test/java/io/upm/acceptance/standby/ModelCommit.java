package io.upm.acceptance.standby;

import java.time.Instant;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A commit of the model engine. It also stands for the data that ends with it. */
final class ModelCommit {
  final int id;
  final int depth;

  /** The id of the empty database, which names the archive generation. */
  final int generation;

  final Instant time;
  final ModelSet author;
  final String database;
  private final @Nullable ModelCommit parent;

  ModelCommit(int id, @Nullable ModelCommit parent, ModelSet author) {
    this.id = id;
    this.parent = parent;
    this.author = author;
    this.database = author.database;
    this.time = author.cluster.now();
    this.depth = parent == null ? 0 : parent.depth + 1;
    this.generation = parent == null ? id : parent.generation;
  }

  boolean contains(ModelCommit other) {
    return newest(commit -> commit.depth <= other.depth).id == other.id;
  }

  boolean hasForkedFrom(ModelCommit other) {
    return !contains(other) && !other.contains(this);
  }

  /** Returns the newest commit of this data that matches, or else the empty database. */
  ModelCommit newest(Predicate<ModelCommit> matches) {
    ModelCommit commit = this;
    while (commit.parent != null && !matches.test(commit)) {
      commit = commit.parent;
    }
    return commit;
  }

  String position() {
    return Integer.toString(id);
  }

  @Override
  public String toString() {
    return "commit %d (%s, %s)".formatted(id, author, VirtualTime.format(time));
  }
}
