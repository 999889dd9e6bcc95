package io.rollcall.server.protocol.v1.page;

import io.rollcall.server.feature.Feature;
import io.rollcall.server.feature.NodeContext;

/** The web page: its files, and the documents that only it reads. */
public final class PageFeature implements Feature {
    @Override
    public Part open(NodeContext node) {
        return new PagePart(node);
    }
}
