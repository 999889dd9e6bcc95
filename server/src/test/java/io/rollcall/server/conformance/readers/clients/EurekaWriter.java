package io.rollcall.server.conformance.readers.clients;

import io.rollcall.testkit.HttpAnswer;

/** A Eureka client. It registers again when a renewal gets 404. */
class EurekaWriter extends InstanceWriter {
    private final int renewalSeconds;

    private boolean isRegistered;
    private int seconds;

    EurekaWriter(Kind kind, String address, NodeChoice nodes, int renewalSeconds, int leaseSeconds) {
        super(kind, address, nodes, leaseSeconds);
        this.renewalSeconds = renewalSeconds;
    }

    @Override
    void send() {
        isRegistered = sendRegistration(nextBody().json());
        if (isRegistered) {
            listener.registered(claim);
        }
    }

    @Override
    public void tick() {
        if (!isRegistered || (++seconds % renewalSeconds == 0 && renew() == 404)) {
            send();
        }
    }

    @Override
    public boolean mayRenewAtUnusedNode(long sinceSecond) {
        return kind == Kind.EUREKA && nodes.hasLeft();
    }

    @Override
    public void resume() {
        seconds = -1;
        tick();
    }

    boolean sendRegistration(String json) {
        return status("POST /eureka/apps/ORDERS" + (isPersistent ? "?ephemeral=false" : ""), json) == 204;
    }

    /** Returns the status of the answer; 0 if no node answers. */
    int sendRenewal() {
        return status(
                "PUT /eureka/apps/ORDERS/" + id() + "?status=" + claim.status() + "&lastDirtyTimestamp="
                        + lastDirtyTimestamp(),
                "");
    }

    private int renew() {
        int status = sendRenewal();
        if (status != 0) {
            listener.renewed(status == 200);
        }
        return status;
    }

    @Override
    boolean deregister() {
        return status("DELETE /eureka/apps/" + app() + "/" + id(), "") == 200;
    }

    /** Returns 0 if no node answers. */
    private int status(String line, String json) {
        return nodes.write(node -> node.port, line, json)
                .map(HttpAnswer::status)
                .orElse(0);
    }
}
