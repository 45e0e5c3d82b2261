/** Accessors for the recorded StatefulSet of Kafka nodes. */
import { inputAt, type RecordedResource } from "./world.ts";

export interface NodeContainer extends Record<string, unknown> {
  readonly name: string;
  readonly command: string[];
  readonly env: { name: string; value: string }[];
}

export const nodePodSpec = (set: RecordedResource) => inputAt(set, "spec.template.spec") as Record<string, unknown>;

/** Returns the init containers, followed by the regular containers. */
export const nodeContainers = (set: RecordedResource) => [
  ...(nodePodSpec(set)["initContainers"] as NodeContainer[]),
  ...(nodePodSpec(set)["containers"] as NodeContainer[]),
];

/** Returns the container of the Kafka server. */
export const serverContainer = (set: RecordedResource) =>
  (nodePodSpec(set)["containers"] as NodeContainer[])[0] as NodeContainer;

/** Returns the containers that run Kafka's image. */
export const kafkaContainers = (set: RecordedResource) => nodeContainers(set).filter(({ name }) => name !== "sidecar");

export const findSidecarContainer = (set: RecordedResource) =>
  (nodePodSpec(set)["containers"] as NodeContainer[]).find(({ name }) => name === "sidecar") as NodeContainer;

/** Returns the lines of server.properties. */
export const serverPropertyLines = (config: RecordedResource) =>
  String(inputAt(config, "data[server.properties]")).split("\n");
