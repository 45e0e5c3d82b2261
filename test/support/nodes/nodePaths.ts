/** Places the folders of a Kafka node below a test's folder. */
import { join } from "node:path";
import { KAFKA_NODE_PATHS, type KafkaNodePaths } from "../../../kafka/paths.ts";

export const nodePathsUnder = (root: string): KafkaNodePaths =>
  Object.fromEntries(
    Object.keys(KAFKA_NODE_PATHS).map((name) => [name, join(root, name)]),
  ) as unknown as KafkaNodePaths;
