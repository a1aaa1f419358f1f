package dev.rota.coordinator.grpc.transport;

import java.nio.file.Path;

/**
 * The PEM files of a coordinator.
 *
 * @param ca the certificate of the trusted authority
 * @param certificate the coordinator's certificate
 * @param key its key, in PKCS#8
 */
public record TlsFiles(Path ca, Path certificate, Path key) {}
