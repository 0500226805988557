package io.upm.testkit.leak;

import io.upm.testkit.leak.HeapDump.ClassShape;
import io.upm.testkit.leak.HeapDump.Field;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What things in a heap dump are called, and what in it is always there. Read when asked for. */
final class HeapNames implements HeapDump.Names, HeapDump.Visitor {
  private static final String WEAK = "java/lang/ref/WeakReference";
  private static final String PHANTOM = "java/lang/ref/PhantomReference";
  private static final String REFERENT = "referent";
  private static final Set<String> KNOWN = Set.of(WEAK, PHANTOM, REFERENT, "name", "value");

  private final HeapDump dump;
  private final String suspectType;
  private final Map<String, Long> known = new HashMap<>();
  private final Map<Long, Long> classNames = new HashMap<>();
  private final Map<Long, String> texts = new HashMap<>();
  private final Set<Long> roots = new HashSet<>();
  private final Map<Long, Integer> onStacks = new HashMap<>();
  private final Map<Long, Integer> threads = new HashMap<>();
  private final ByAddress<Boolean> suspectClasses = new ByAddress<>();
  private long suspect;

  /**
   * Reads them.
   *
   * @param suspect a weak reference, the only object of its class
   */
  HeapNames(HeapDump dump, Class<? extends WeakReference<?>> suspect) throws IOException {
    this.dump = dump;
    suspectType = suspect.getName().replace('.', '/');
    dump.names(this);
    dump.visit(this);
  }

  @Override
  public void text(long id, String text) {
    if (KNOWN.contains(text) || text.equals(suspectType)) {
      known.put(text, id);
    }
  }

  @Override
  public void className(long classId, long textId) {
    classNames.put(classId, textId);
    if (Objects.equals(known.get(suspectType), textId)) {
      suspectClasses.put(classId, true);
    }
  }

  @Override
  public void instance(long id, long classId, ByteBuffer fields) {
    if (suspectClasses.contains(classId)) {
      suspect = id;
    }
  }

  @Override
  public void root(long object) {
    roots.add(object);
  }

  @Override
  public void threadRoot(long object, int thread) {
    onStacks.put(object, thread);
  }

  @Override
  public void thread(long object, int thread) {
    threads.put(object, thread);
  }

  boolean isRoot(long object) {
    // A class that is always there holds what its static fields do, and those are looked at.
    return (roots.contains(object) && !dump.classes().containsKey(object))
        || onStacks.containsKey(object)
        || threads.containsKey(object);
  }

  /** Name of the field of this class that doesn't keep what it refers to. */
  OptionalLong weakField(long classId) {
    Long referent = known.get(REFERENT);
    for (ClassShape shape = dump.classes().get(classId);
        shape != null && referent != null;
        shape = dump.classes().get(shape.parent())) {
      Long name = classNames.get(shape.id());
      if (name != null && (name.equals(known.get(WEAK)) || name.equals(known.get(PHANTOM)))) {
        return OptionalLong.of(referent);
      }
    }
    return OptionalLong.empty();
  }

  /** What kind of root it is. */
  String describeRoot(long object) throws IOException {
    if (threads.containsKey(object)) {
      return "thread \"%s\"".formatted(threadName(object));
    }
    Integer number = onStacks.get(object);
    if (number == null) {
      return "native code";
    }
    for (Map.Entry<Long, Integer> thread : threads.entrySet()) {
      if (thread.getValue().equals(number)) {
        return "the stack of thread \"%s\"".formatted(threadName(thread.getKey()));
      }
    }
    return "the stack of a thread";
  }

  /** Reads the names of classes and fields that are to be asked for; one reading for all. */
  void learn(Collection<Long> classes, Collection<Long> fields) throws IOException {
    var wanted = new HashSet<Long>(fields);
    classes.forEach(one -> Optional.ofNullable(classNames.get(one)).ifPresent(wanted::add));
    dump.names(
        new HeapDump.Names() {
          @Override
          public void text(long id, String text) {
            if (wanted.contains(id)) {
              texts.put(id, text);
            }
          }

          @Override
          public void className(long classId, long textId) {}
        });
  }

  /** Without its package, which one knows or can find. */
  String ofClass(long classId) {
    Long id = classNames.get(classId);
    if (id == null) {
      return "an unknown class";
    }
    String name = text(id).replace('/', '.');
    return name.startsWith("[") ? "an array" : name.substring(name.lastIndexOf('.') + 1);
  }

  /** A name that was learnt. */
  String text(long id) {
    return texts.getOrDefault(id, "?");
  }

  /** What the suspect refers to; 0 for nothing. */
  long suspected() throws IOException {
    return suspect == 0 ? 0 : reference(suspect, REFERENT);
  }

  private String threadName(long thread) throws IOException {
    long name = reference(thread, "name");
    long value = name == 0 ? 0 : reference(name, "value");
    if (value == 0) {
      return "";
    }
    var found =
        new HeapDump.Visitor() {
          private @Nullable String text;

          @Override
          public boolean reads(long array) {
            return array == value;
          }

          @Override
          public void bytes(byte[] content) {
            text = new String(content, StandardCharsets.ISO_8859_1).replace("\0", "");
          }

          @Override
          public boolean isDone() {
            return text != null;
          }
        };
    dump.visit(found);
    return Objects.requireNonNullElse(found.text, "");
  }

  /** What a field of an object refers to; 0 for nothing. */
  private long reference(long object, String field) throws IOException {
    @Nullable Long wanted = known.get(field);
    var found =
        new HeapDump.Visitor() {
          private boolean done;
          private long value;

          @Override
          public void instance(long id, long classId, ByteBuffer fields) {
            if (id != object) {
              return;
            }
            done = true;
            int offset = fields.position();
            for (Field one : dump.fieldsOf(classId)) {
              if (Objects.equals(one.name(), wanted) && one.type() == HeapDump.REFERENCE) {
                value = fields.getLong(offset);
              }
              offset += one.size();
            }
          }

          @Override
          public boolean isDone() {
            return done;
          }
        };
    dump.visit(found);
    return found.value;
  }
}
