package dev.rota.contract.action;

import java.util.Map;

/** A command that prints a census: the things that a node must not lose. */
public record CensusQuery(String title, Work.Run command, Map<String, String> when) implements Conditional {}
