/**
 * Describes the cluster that the verification expects. The Pulumi program writes this spec, and the agent's `verify`
 * command reads it.
 */
import { parseJsonFile } from "../../kafka/values/jsonFile.ts";

export interface VerifySpec {
  /** Where the cluster metadata is stored. The quorum checks apply only to `kraft`. */
  readonly mode: "kraft" | "zookeeper";
  /** The number of brokers that must be up. */
  readonly brokers: number;
  /** The ids of those brokers. Only stacks with pools have this list. The ids of other stacks start at 0. */
  readonly brokerIds?: readonly number[];
  /** The node ids of the quorum's voters. The list is empty with ZooKeeper. */
  readonly controllers: readonly number[];
  /** Addresses that must accept a TCP connection. */
  readonly services: readonly ServiceAddress[];
  /** The exactly-once topics, whose replication is checked separately. */
  readonly criticalTopics: readonly CriticalTopic[];
  /** The expected state of the Schema Registry. It is omitted if the stack has none. */
  readonly schemaRegistry?: SchemaRegistryExpectation;
  /**
   * The topic for the produce-and-consume check. If it is missing, it is created with one partition and a short
   * retention.
   */
  readonly roundTripTopic: string;
}
export interface SchemaRegistryExpectation {
  readonly url: string;
  /** The expected compatibility level. */
  readonly compatibility: string;
  /** The subjects that must have a schema. */
  readonly subjects: readonly string[];
}
export interface ServiceAddress {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}
export interface CriticalTopic {
  readonly name: string;
  readonly replicationFactor: number;
  readonly minInSyncReplicas: number;
}

export function renderVerifySpec(spec: VerifySpec): string {
  return `${JSON.stringify(spec, null, 2)}\n`;
}

/**
 * Parses and validates a spec.
 * @param file the file name to use in messages
 * @throws Error that lists every problem with its path, the actual value and the expected value
 */
export function parseVerifySpec(file: string, text: string): VerifySpec {
  const value = parseJsonFile(file, text);
  const problems: string[] = [];
  checkShape(SPEC_SHAPE, value, "", problems);
  if (problems.length > 0) throw new Error(problems.map((problem) => `${file}: ${problem}`).join("\n"));
  return value as VerifySpec;
}

/**
 * The expected shape of a value. It is a scalar type, a list, an object with required keys, one of several strings, or
 * an optional value.
 */
type Shape =
  | "text"
  | "count"
  | "id"
  | { list: Shape }
  | { keys: Record<string, Shape> }
  | { oneOf: readonly string[] }
  | { optional: Shape };

const SPEC_SHAPE: Shape = {
  keys: {
    mode: { oneOf: ["kraft", "zookeeper"] },
    brokers: "count",
    brokerIds: { optional: { list: "id" } },
    controllers: { list: "id" },
    services: { list: { keys: { name: "text", host: "text", port: "count" } } },
    criticalTopics: { list: { keys: { name: "text", replicationFactor: "count", minInSyncReplicas: "count" } } },
    schemaRegistry: { optional: { keys: { url: "text", compatibility: "text", subjects: { list: "text" } } } },
    roundTripTopic: "text",
  },
};
const SCALARS = {
  text: ["a text that is not empty", (value: unknown) => typeof value === "string" && value !== ""],
  count: ["an integer from 1", (value: unknown) => Number.isInteger(value) && Number(value) >= 1],
  id: ["an integer from 0", (value: unknown) => Number.isInteger(value) && Number(value) >= 0],
} as const;

function checkShape(shape: Shape, value: unknown, path: string, problems: string[]): void {
  const expect = (expected: string, isValid: boolean): boolean => {
    if (!isValid)
      problems.push(
        `${path || "the file"}: found ${value === undefined ? "nothing" : JSON.stringify(value)}, expected ${expected}`,
      );
    return isValid;
  };
  if (typeof shape === "string") {
    const [expected, test] = SCALARS[shape];
    expect(expected, test(value));
  } else if ("optional" in shape) {
    if (value !== undefined) checkShape(shape.optional, value, path, problems);
  } else if ("oneOf" in shape) {
    expect(
      shape.oneOf.join(" or "),
      shape.oneOf.some((text) => text === value),
    );
  } else if ("list" in shape) {
    if (!expect("a list", Array.isArray(value))) return;
    for (const [index, item] of (value as unknown[]).entries())
      checkShape(shape.list, item, `${path}[${index}]`, problems);
  } else {
    if (!expect("an object", typeof value === "object" && value !== null && !Array.isArray(value))) return;
    const object = value as Record<string, unknown>;
    for (const [key, inner] of Object.entries(shape.keys)) {
      checkShape(inner, object[key], path ? `${path}.${key}` : key, problems);
    }
  }
}
