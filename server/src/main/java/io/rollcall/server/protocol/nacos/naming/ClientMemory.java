package io.rollcall.server.protocol.nacos.naming;

import io.rollcall.server.platform.memory.HeapBudget;
import io.rollcall.server.platform.memory.Share;

/** Counts what the node keeps for connected Nacos clients in the heap budget. Thread-safe. */
public record ClientMemory(HeapBudget budget) {
    /** Maximum part of the share for connections. The rest stays for the renewals and probes of HTTP clients. */
    private static final int PERCENT = 75;

    /** Takes bytes, or throws {@link NacosException} if the budget has no room. */
    public void take(long bytes) {
        if (!tryTake(bytes)) {
            throw new NacosException(NacosException.Code.UNAVAILABLE, budget.refuse(Share.CONNECTIONS));
        }
    }

    public boolean tryTake(long bytes) {
        if (budget.used(Share.CONNECTIONS) + bytes > budget.capacity(Share.CONNECTIONS) / 100 * PERCENT) {
            return false;
        }
        budget.take(Share.CONNECTIONS, bytes);
        return true;
    }

    public void giveBack(long bytes) {
        budget.giveBack(Share.CONNECTIONS, bytes);
    }
}
