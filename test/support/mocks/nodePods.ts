/** What tests of Kafka nodes ask their StatefulSet. */
import { inputAt, type RecordedResource } from "./world.ts";

export interface NodeContainer extends Record<string, unknown> {
  readonly name: string;
  readonly command: string[];
  readonly env: { name: string; value: string }[];
}

/** The pod's spec. */
export const nodePodSpec = (set: RecordedResource) => inputAt(set, "spec.template.spec") as Record<string, unknown>;

/** Init containers, then the others. */
export const nodeContainers = (set: RecordedResource) => [
  ...(nodePodSpec(set)["initContainers"] as NodeContainer[]),
  ...(nodePodSpec(set)["containers"] as NodeContainer[]),
];

/** The container of the Kafka server. */
export const serverContainer = (set: RecordedResource) =>
  (nodePodSpec(set)["containers"] as NodeContainer[])[0] as NodeContainer;

/** The containers that run Kafka's image. */
export const kafkaContainers = (set: RecordedResource) => nodeContainers(set).filter(({ name }) => name !== "sidecar");

/** The sidecar. */
export const findSidecarContainer = (set: RecordedResource) =>
  (nodePodSpec(set)["containers"] as NodeContainer[]).find(({ name }) => name === "sidecar") as NodeContainer;

/** Lines of server.properties. */
export const serverPropertyLines = (config: RecordedResource) =>
  String(inputAt(config, "data[server.properties]")).split("\n");
