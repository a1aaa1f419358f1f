package dev.rota.coordinator.notes.text;

/** The structural type of a block in a note. */
public enum BlockKind {
    HEADING,
    PARAGRAPH,
    LIST_ITEM,
    TABLE_ROW,
    CODE,
    ADMONITION
}
