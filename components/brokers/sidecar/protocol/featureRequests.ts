/** Features of the cluster, and the registrations by which controllers say which levels of them they read (KIP-584, KIP-919). */
import { randomBytes } from "node:crypto";
import { METADATA_VERSION } from "../../../../kafka/features.ts";
import { type Request, refuse } from "./requests.ts";
import { int8, int16, int32, list, type Reader, TAGS, text } from "./wire.ts";

type Levels = ReadonlyMap<string, readonly [min: number, max: number]>;

export interface Features {
  /** What the node that answers reads. */
  readonly supported: Levels;
  /** What is in force in the whole cluster. */
  readonly finalised: ReadonlyMap<string, number>;
}

export const features = (): Request<Features> => ({
  name: "ApiVersions",
  key: 18,
  // The first that tells of features whose lowest level is 0.
  version: 4,
  body: Buffer.concat([text("kafka-platform-sidecar"), text("1"), TAGS]),
  parse: (reader) => {
    // The header of this answer alone has no tagged fields: half of the error code was taken for their number.
    refuse("ApiVersions", reader.int8());
    reader.list(() => {
      reader.skip(6);
      reader.tags();
    });
    reader.skip(4);
    const supported = new Map<string, readonly [number, number]>();
    const finalised = new Map<string, number>();
    reader.tags({
      0: () => {
        for (const [name, min, max] of levels(reader)) supported.set(name, [min, max]);
      },
      2: () => {
        for (const [name, max] of levels(reader)) finalised.set(name, max);
      },
    });
    return { supported, finalised };
  },
});

const levels = (reader: Reader) =>
  reader.list(() => {
    const found = [reader.text(), reader.int16(), reader.int16()] as const;
    reader.tags();
    return found;
  });

/** Who reads less than others do. */
export interface Behind {
  readonly node: "broker" | "controller";
  readonly id: number;
}

const TIMEOUT_MS = 5_000;
/** Kafka looks at what nodes read first, and refuses then to go "down" to a higher level: the question can't raise anything. */
const DOWNGRADE = 2;
const INVALID_UPDATE_VERSION = 95;

/** The first registered node that does not read a metadata version above the one in force. To be sent to the leader. */
export function whoIsBehind(level: number): Request<Behind | undefined> {
  const update = Buffer.concat([text(METADATA_VERSION), int16(level), int8(DOWNGRADE), TAGS]);
  return {
    name: "UpdateFeatures",
    key: 57,
    version: 1,
    body: Buffer.concat([int32(TIMEOUT_MS), list([update]), int8(1), TAGS]),
    parse: (reader) => {
      reader.skip(4);
      const code = reader.int16();
      const refusal = reader.text();
      refuse("UpdateFeatures", code === INVALID_UPDATE_VERSION ? 0 : code, refusal);
      const refusals = reader.list(() => {
        reader.text();
        reader.skip(2);
        const message = reader.text();
        reader.tags();
        return message;
      });
      // There is no other answer that tells what a controller was registered with.
      const [, node, id] =
        /(broker|controller) (\d+) (?:only|does not|has not)/i.exec([refusal, ...refusals].join()) ?? [];
      return node === undefined ? undefined : { node: node.toLowerCase() as Behind["node"], id: Number(id) };
    },
  };
}

/** Registers a controller that is gone with what another one reads. To be sent to the leader. */
export function registerController(id: number, supported: Levels): Request<void> {
  const INCARNATION_BYTES = 16;
  const found = [...supported].map(([name, [min, max]]) => Buffer.concat([text(name), int16(min), int16(max), TAGS]));
  return {
    name: "ControllerRegistration",
    key: 70,
    version: 0,
    // Ready for no migration, and without listeners: nobody is to look for it.
    body: Buffer.concat([int32(id), randomBytes(INCARNATION_BYTES), int8(0), list([]), list(found), TAGS]),
    parse: (reader) => {
      reader.skip(4);
      refuse("ControllerRegistration", reader.int16(), reader.text());
    },
  };
}
