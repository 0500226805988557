package io.upm.testkit.simulation;

import io.upm.spi.topology.Reading;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Copies an observation record as it would be if some of its reads had failed. */
final class ObservationParts {
  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          return Shape.of(type);
        }
      };

  private ObservationParts() {}

  /** The accessors and the canonical constructor of a record. */
  private record Shape(List<Method> accessors, Constructor<?> constructor) {
    static Shape of(Class<?> type) {
      if (!type.isRecord()) {
        throw new IllegalArgumentException(type.getName() + " is not a record.");
      }
      List<Method> accessors =
          Arrays.stream(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
      accessors.forEach(accessor -> accessor.setAccessible(true));
      try {
        Constructor<?> constructor =
            type.getDeclaredConstructor(
                accessors.stream().map(Method::getReturnType).toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return new Shape(accessors, constructor);
      } catch (NoSuchMethodException e) {
        throw new IllegalStateException(e);
      }
    }
  }

  /**
   * Returns a copy with the components hidden.
   *
   * @param paths the names of the components, with dots for those of nested records
   * @param isHidden selects the keys to hide in maps and sets
   */
  @SuppressWarnings("unchecked") // The copy has the class of the original.
  static <O> O hide(O observed, List<String> paths, Predicate<Object> isHidden) {
    Object copy = observed;
    for (String path : paths) {
      copy = hideAt(copy, List.of(path.split("\\.", -1)), isHidden);
    }
    return (O) copy;
  }

  private static Object hideAt(Object value, List<String> path, Predicate<Object> isHidden) {
    if (path.isEmpty()) {
      return hideValue(value, isHidden);
    }
    Shape shape = SHAPES.get(value.getClass());
    List<String> names = shape.accessors().stream().map(Method::getName).toList();
    int index = names.indexOf(path.getFirst());
    if (index < 0) {
      throw new IllegalArgumentException(
          "%s has no component %s. It has %s."
              .formatted(value.getClass().getSimpleName(), path.getFirst(), names));
    }
    try {
      var components = new Object[names.size()];
      for (int at = 0; at < components.length; at++) {
        components[at] = shape.accessors().get(at).invoke(value);
      }
      components[index] = hideAt(components[index], path.subList(1, path.size()), isHidden);
      return shape.constructor().newInstance(components);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Can't copy " + value.getClass().getName(), e);
    }
  }

  private static Object hideValue(Object value, Predicate<Object> isHidden) {
    return switch (value) {
      case Reading<?> reading ->
          reading.known() ? Reading.unknown(reading.at(), "it does not answer") : reading;
      case Optional<?> _ -> Optional.empty();
      case Set<?> names -> {
        var rest = new LinkedHashSet<Object>(names);
        rest.removeIf(isHidden);
        yield rest;
      }
      case Map<?, ?> byNode -> {
        var rest = new LinkedHashMap<Object, Object>();
        byNode.forEach((node, entry) -> {
          if (!isHidden.test(node)) {
            rest.put(node, entry);
          } else if (entry instanceof Reading) {
            rest.put(node, hideValue(entry, isHidden));
          }
        });
        yield rest;
      }
      default ->
          throw new IllegalArgumentException(
              "A %s can't be hidden. Use withBadObservation."
                  .formatted(value.getClass().getSimpleName()));
    };
  }
}
