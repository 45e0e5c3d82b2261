/**
 * Requests for the cluster's feature levels, and for the registrations in which controllers declare the levels that
 * they support (KIP-584, KIP-919).
 */
import { randomBytes } from "node:crypto";
import { METADATA_VERSION_FEATURE } from "../../../../../kafka/features.ts";
import { type SidecarRequest, throwOnErrorCode } from "./requests.ts";
import {
  encodeCompactArray,
  encodeCompactString,
  encodeInt8,
  encodeInt16,
  encodeInt32,
  type KafkaResponseReader,
  NO_TAGGED_FIELDS,
} from "./wire.ts";

type Levels = ReadonlyMap<string, readonly [min: number, max: number]>;

export interface FeatureLevels {
  /** The levels that the responding node supports. */
  readonly supported: Levels;
  /** The levels that are in effect across the cluster. */
  readonly finalised: ReadonlyMap<string, number>;
}

export const featureLevelsRequest = (): SidecarRequest<FeatureLevels> => ({
  name: "ApiVersions",
  key: 18,
  // This is the first version that reports features whose minimum level is 0.
  version: 4,
  body: Buffer.concat([encodeCompactString("kafka-platform-sidecar"), encodeCompactString("1"), NO_TAGGED_FIELDS]),
  parse: (reader) => {
    // This response header has no tagged fields, so the first byte of the error code was already consumed as their
    // count.
    throwOnErrorCode("ApiVersions", reader.int8());
    reader.list(() => {
      reader.skip(6);
      reader.tags();
    });
    reader.skip(4);
    const supported = new Map<string, readonly [number, number]>();
    const finalised = new Map<string, number>();
    reader.tags({
      0: () => {
        for (const [name, min, max] of readLevels(reader)) supported.set(name, [min, max]);
      },
      2: () => {
        for (const [name, max] of readLevels(reader)) finalised.set(name, max);
      },
    });
    return { supported, finalised };
  },
});

const readLevels = (reader: KafkaResponseReader) =>
  reader.list(() => {
    const found = [reader.text(), reader.int16(), reader.int16()] as const;
    reader.tags();
    return found;
  });

/** A registered node that does not support a given metadata version. */
export interface NodeBelowFeatureLevel {
  readonly node: "broker" | "controller";
  readonly id: number;
}

const TIMEOUT_MS = 5_000;
/**
 * Makes the request harmless. Kafka first checks what the nodes support, and then rejects a "downgrade" to a higher
 * level.
 */
const DOWNGRADE = 2;
const INVALID_UPDATE_VERSION = 95;

/**
 * Builds a request for the first registered node that does not support `level`, which is above the current metadata
 * version. Send it to the quorum leader.
 */
export function findOutdatedNodeRequest(level: number): SidecarRequest<NodeBelowFeatureLevel | undefined> {
  const update = Buffer.concat([
    encodeCompactString(METADATA_VERSION_FEATURE),
    encodeInt16(level),
    encodeInt8(DOWNGRADE),
    NO_TAGGED_FIELDS,
  ]);
  return {
    name: "UpdateFeatures",
    key: 57,
    version: 1,
    body: Buffer.concat([encodeInt32(TIMEOUT_MS), encodeCompactArray([update]), encodeInt8(1), NO_TAGGED_FIELDS]),
    parse: (reader) => {
      reader.skip(4);
      const code = reader.int16();
      const errorMessage = reader.text();
      throwOnErrorCode("UpdateFeatures", code === INVALID_UPDATE_VERSION ? 0 : code, errorMessage);
      const featureErrors = reader.list(() => {
        reader.text();
        reader.skip(2);
        const message = reader.text();
        reader.tags();
        return message;
      });
      // Parse the error text, because no other response reveals a controller's registered levels.
      const [, node, id] =
        /(broker|controller) (\d+) (?:only|does not|has not)/i.exec([errorMessage, ...featureErrors].join()) ?? [];
      return node === undefined
        ? undefined
        : { node: node.toLowerCase() as NodeBelowFeatureLevel["node"], id: Number(id) };
    },
  };
}

/**
 * Builds a request that registers a removed controller with another controller's feature levels. Send it to the quorum
 * leader.
 */
export function registerControllerRequest(id: number, supported: Levels): SidecarRequest<void> {
  const INCARNATION_BYTES = 16;
  const found = [...supported].map(([name, [min, max]]) =>
    Buffer.concat([encodeCompactString(name), encodeInt16(min), encodeInt16(max), NO_TAGGED_FIELDS]),
  );
  return {
    name: "ControllerRegistration",
    key: 70,
    version: 0,
    // Register it as not ready for migration and without listeners, so that no node tries to contact it.
    body: Buffer.concat([
      encodeInt32(id),
      randomBytes(INCARNATION_BYTES),
      encodeInt8(0),
      encodeCompactArray([]),
      encodeCompactArray(found),
      NO_TAGGED_FIELDS,
    ]),
    parse: (reader) => {
      reader.skip(4);
      throwOnErrorCode("ControllerRegistration", reader.int16(), reader.text());
    },
  };
}
