package io.rollcall.server.registry.compose;

/**
 * An application that a fallback serves, although its namespace has or had instances of it. It is a document of the HTTP
 * API.
 *
 * @param app without the namespace
 * @param origin the fallback
 * @param ownInstances hidden from readers; each is held or not UP
 * @param sinceMillisAgo for how long this node has seen no own instance that is UP and not held
 */
public record FailedOver(String namespace, String app, String origin, int ownInstances, long sinceMillisAgo) {}
