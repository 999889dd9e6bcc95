package io.rollcall.server.registry.format;

import io.rollcall.client.model.DataCenter;
import io.rollcall.client.model.Instance;
import io.rollcall.client.model.Port;
import io.rollcall.client.model.RegisteredInstance;
import io.rollcall.client.model.Registration;
import io.rollcall.client.wire.EurekaNames;
import java.util.Map;
import javax.xml.stream.XMLStreamException;
import org.jspecify.annotations.Nullable;

/**
 * Writes one instance element. The children have Eureka's order, because some clients depend on it. A single instance
 * has its true status; Eureka writes DOWN there for OUT_OF_SERVICE.
 */
final class XmlInstanceWriter {
    private XmlInstanceWriter() {}

    /** @param element name of the element: {@code instance}, or {@code instanceInfo} on the status page */
    static void full(XmlOut xml, String element, RegisteredInstance registered) throws XMLStreamException {
        Instance instance = registered.instance();
        Registration registration = registered.registration();
        xml.start(element);
        // Clients derive an id that is not given by the same rule as this server.
        optional(xml, "instanceId", instance.idGiven() ? instance.id() : null);
        xml.leaf("hostName", instance.hostName());
        xml.leaf("app", instance.app());
        xml.leaf("ipAddr", instance.ipAddr());
        optional(xml, "sid", instance.labels().sid());
        xml.leaf("status", instance.status().name());
        // Only XML has this name in lower case.
        xml.leaf("overriddenstatus", registration.overriddenStatus().name());
        port(xml, "port", instance.port());
        port(xml, "securePort", instance.securePort());
        xml.leaf("countryId", instance.labels().countryId());
        dataCenter(xml, instance.dataCenter(), instance.dataCenter().metadata());
        lease(xml, registered);
        metadata(xml, instance.metadata());
        optional(xml, "appGroupName", instance.labels().appGroupName());
        optional(xml, "homePageUrl", instance.links().homePageUrl());
        optional(xml, "statusPageUrl", instance.links().statusPageUrl());
        optional(xml, "healthCheckUrl", instance.links().healthCheckUrl());
        optional(xml, "secureHealthCheckUrl", instance.links().secureHealthCheckUrl());
        optional(xml, "vipAddress", instance.vips().plain());
        optional(xml, "secureVipAddress", instance.vips().secure());
        xml.leaf("isCoordinatingDiscoveryServer", Boolean.toString(registration.coordinating()));
        xml.leaf("lastUpdatedTimestamp", registration.lastUpdatedAt());
        xml.leaf("lastDirtyTimestamp", instance.lastDirtyTimestamp());
        xml.leaf("actionType", registration.action().name());
        optional(xml, "asgName", instance.labels().asgName());
        xml.end();
    }

    /** Writes only the fields that callers need, in another order than the full format. */
    static void compact(XmlOut xml, RegisteredInstance registered) throws XMLStreamException {
        Instance instance = registered.instance();
        xml.start("instance");
        optional(xml, "instanceId", instance.idGiven() ? instance.id() : null);
        xml.leaf("app", instance.app());
        xml.leaf("ipAddr", instance.ipAddr());
        optional(xml, "vipAddress", instance.vips().plain());
        optional(xml, "secureVipAddress", instance.vips().secure());
        dataCenter(xml, instance.dataCenter(), CompactJson.metadata(instance.dataCenter()));
        xml.leaf("hostName", instance.hostName());
        xml.leaf("status", instance.status().name());
        xml.leaf("lastUpdatedTimestamp", registered.registration().lastUpdatedAt());
        xml.leaf("actionType", registered.registration().action().name());
        optional(xml, "asgName", instance.labels().asgName());
        port(xml, "port", instance.port());
        port(xml, "securePort", instance.securePort());
        xml.end();
    }

    private static void port(XmlOut xml, String element, Port port) throws XMLStreamException {
        xml.start(element);
        xml.attribute("enabled", Boolean.toString(port.enabled()));
        xml.text(Integer.toString(port.number()));
        xml.end();
    }

    private static void dataCenter(XmlOut xml, DataCenter dataCenter, Map<String, String> metadata)
            throws XMLStreamException {
        xml.start("dataCenterInfo");
        xml.attribute("class", EurekaNames.dataCenterClass(dataCenter));
        xml.leaf("name", dataCenter.name());
        if (dataCenter.kind() == DataCenter.Kind.AMAZON) {
            map(xml, "metadata", metadata);
        }
        xml.end();
    }

    private static void lease(XmlOut xml, RegisteredInstance registered) throws XMLStreamException {
        Registration registration = registered.registration();
        xml.start("leaseInfo");
        xml.leaf("renewalIntervalInSecs", registered.instance().lease().renewalSeconds());
        xml.leaf("durationInSecs", registered.instance().lease().durationSeconds());
        xml.leaf("registrationTimestamp", registration.registeredAt());
        xml.leaf("lastRenewalTimestamp", registration.renewedAt());
        xml.leaf("evictionTimestamp", registration.evictedAt());
        xml.leaf("serviceUpTimestamp", registration.serviceUpAt());
        xml.end();
    }

    static void map(XmlOut xml, String element, Map<String, String> pairs) throws XMLStreamException {
        xml.start(element);
        for (Map.Entry<String, String> pair : pairs.entrySet()) {
            xml.leaf(ElementNames.encode(pair.getKey()), pair.getValue());
        }
        xml.end();
    }

    private static void metadata(XmlOut xml, Map<String, String> metadata) throws XMLStreamException {
        if (metadata.isEmpty()) {
            xml.start("metadata");
            xml.attribute("class", EurekaNames.EMPTY_METADATA);
            xml.end();
        } else {
            map(xml, "metadata", metadata);
        }
    }

    private static void optional(XmlOut xml, String element, @Nullable String text) throws XMLStreamException {
        if (text != null) {
            xml.leaf(element, text);
        }
    }
}
