package dev.rota.coordinator.web.view;

import java.util.List;

/**
 * One page of a list.
 *
 * @param page counted from 1
 * @param first the position of its first item, counted from 1
 */
public record Slice<T>(List<T> items, int page, int pages, int first, int total) {
    /** A page that does not exist stands for the nearest one. */
    public static <T> Slice<T> of(List<T> all, int asked, int size) {
        int pages = Math.max(1, (all.size() + size - 1) / size);
        int page = Math.max(1, Math.min(asked, pages));
        int from = (page - 1) * size;
        return new Slice<>(all.subList(from, Math.min(all.size(), from + size)), page, pages, from + 1, all.size());
    }
}
