package dev.rota.coordinator.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class KeyedListTest {
    @Test
    void keepsTheOrderAndFindsTheFirstElementOfAKey() {
        List<String> elements = List.of("f1", "b2", "d3", "b4");
        KeyedList<String> list = KeyedList.copyOf(elements, e -> e.substring(0, 1));

        assertThat(list).isEqualTo(elements);
        assertThat(List.of("a", "b", "c", "d", "f", "g"))
                .map(key -> list.find(key).orElse("none"))
                .containsExactly("none", "b2", "none", "d3", "f1", "none");
        assertThat(KeyedList.copyOf(List.<String>of(), e -> e).find("a")).isEmpty();
    }
}
