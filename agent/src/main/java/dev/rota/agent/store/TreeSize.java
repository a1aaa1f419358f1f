package dev.rota.agent.store;

/**
 * What a backup of one path has to save.
 *
 * @param bytes the size of the files, without holes
 * @param unsavedBytes the part of that which neither the precopy nor the last backup has
 * @param cloned whether the files will be cloned, which takes no room
 */
public record TreeSize(long files, long bytes, long unsavedBytes, boolean cloned) {}
