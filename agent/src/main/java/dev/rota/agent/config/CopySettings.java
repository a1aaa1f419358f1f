package dev.rota.agent.config;

import java.nio.file.Path;
import java.util.List;

/**
 * What the node itself contributes to the copies of its backups.
 *
 * @param secrets the file with the repository's password and credentials
 * @param setup the agent's own files, and those of {@code backups.include}, which are copied with each backup
 */
public record CopySettings(Path secrets, List<Path> setup) {}
