// The node serves this file from a WebJar.
export * from "preact/hooks";
