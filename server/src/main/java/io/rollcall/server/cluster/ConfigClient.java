package io.rollcall.server.cluster;

/**
 * A Nacos client that has asked this node for configuration. It is a document of the HTTP API.
 *
 * @param dataId with the group, the name of a configuration that the client has asked for
 * @param dubbo whether that name is one of Dubbo's
 */
public record ConfigClient(String address, String dataId, String group, boolean dubbo, long millisAgo) {
    /** Names the client in a sentence. */
    public String label() {
        return address + (dubbo ? " (Dubbo)" : " (data id '" + dataId + "')");
    }

    /** Names the settings that the client needs. */
    public String advice() {
        return dubbo
                ? "Set dubbo.registry.use-as-config-center=false and dubbo.registry.use-as-metadata-center=false."
                        + " A consumer that discovers applications also needs provided-by; see docs/nacos-configuration.md."
                : "Set spring.cloud.nacos.config.server-addr, or the address of the client's ConfigService, to a Nacos"
                        + " server, or remove the nacos: import; see docs/nacos-configuration.md.";
    }
}
