package io.rollcall.replication.planted;

import io.rollcall.server.registry.read.Query;

final class UsesTheServer {
    Query upward = Query.ALL;
}
