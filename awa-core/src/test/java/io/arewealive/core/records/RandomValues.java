package io.arewealive.core.records;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Creates records in which no component is empty, so that one that is dropped or exchanged shows. */
final class RandomValues {
    private final SplittableRandom random;

    RandomValues(long seed) {
        this.random = new SplittableRandom(seed);
    }

    Object[] of(Type[] types) {
        return Stream.of(types).map(this::of).toArray();
    }

    Object of(Type type) {
        if (type instanceof ParameterizedType generic) {
            return container(generic);
        }
        Class<?> plain = (Class<?>) type;
        int number = random.nextInt(100, 1_000);
        if (plain.isEnum()) {
            return plain.getEnumConstants()[number % plain.getEnumConstants().length];
        }
        return switch (plain.getSimpleName()) {
            case "boolean" -> random.nextBoolean();
            case "int" -> number;
            case "long" -> (long) number;
            case "OptionalLong" -> OptionalLong.of(number);
            case "String" -> "text-" + number;
            case "Path" -> Path.of("t" + number);
            case "UUID" -> new UUID(0, number);
            case "Instant" -> Instant.ofEpochSecond(number);
            case "Duration" -> Duration.ofSeconds(number);
            default -> assertDoesNotThrow(() -> record(plain));
        };
    }

    private Object container(ParameterizedType type) {
        Object[] content = of(type.getActualTypeArguments());
        return switch (((Class<?>) type.getRawType()).getSimpleName()) {
            case "Optional" -> Optional.of(content[0]);
            case "List" -> List.of(content[0]);
            case "Map" -> Map.of(content[0], content[1]);
            case "UnaryOperator" -> (UnaryOperator<Object>) any -> content[0];
            default -> throw new IllegalArgumentException("there are no values of " + type);
        };
    }

    private Object record(Class<?> type) throws ReflectiveOperationException {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        var constructor = type.getDeclaredConstructor(
                components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
        constructor.setAccessible(true);
        return constructor.newInstance(
                components.stream().map(each -> of(each.getGenericType())).toArray());
    }
}
