/** Rejected changes to tiered storage, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { ENCRYPTED, KEY_MOUNT, keyMount, keyPair, STORE } from "../../../../../cases/tieredStorage.ts";
import { type ChangeCases, events } from "./case.ts";

const stack = (topic: Parameters<typeof events>[0], store: SettingsInput["tieredStorage"] = {}): SettingsInput => ({
  ...events(topic),
  tieredStorage: { ...STORE, ...store },
});
const TIERED = { tiered: true } as const;
const DELETED = { config: { "remote.storage.enable": false, "remote.log.delete.on.disable": true } };

type Config = Readonly<Record<string, string | number | boolean>>;

const withConfig = (config: Config, mount = KEY_MOUNT): SettingsInput => ({
  ...stack(TIERED),
  ...mount,
  kafka: { ...stack(TIERED).kafka, config },
});
const brokerPath = (key: string): string => `kafka.config["${key}"]`;
const ROTATED = {
  ...ENCRYPTED,
  ...keyPair("b"),
  "rsm.config.encryption.key.pair.id": "b",
  "rsm.config.encryption.key.pairs": "a, b",
};
const INDEX_PARTITIONS = "rlmm.config.remote.log.metadata.topic.num.partitions";

const byHand = (config: Config): SettingsInput => ({
  ...withConfig({
    "remote.log.storage.system.enable": true,
    "remote.log.storage.manager.class.name": "io.aiven.kafka.tieredstorage.RemoteStorageManager",
    "remote.log.storage.manager.class.path": "/plugins/*",
    "rsm.config.storage.backend.class": "io.aiven.kafka.tieredstorage.storage.filesystem.FileSystemStorage",
    "rsm.config.storage.root": "/store",
    "rsm.config.chunk.size": 4_194_304,
    ...config,
  }),
  tieredStorage: {},
});
const withRequests = (bucket: string, tiered: boolean): SettingsInput => ({
  security: { mode: "scram" },
  tieredStorage: { ...STORE, bucket },
  teams: { items: { shop: { requests: true, limits: { tiered } } } },
});

export const TIERED_STORAGE: ChangeCases = {
  "tiered-store-changed": [
    {
      what: "another bucket",
      from: stack(TIERED),
      bad: stack(TIERED, { bucket: "other" }),
      good: stack(TIERED, { secret: "keys" }),
      at: "tieredStorage",
      says: "records of user.events",
    },
    {
      what: "another prefix, even if the topic has stopped copying segments",
      from: stack({ tiered: "stopped" }),
      bad: stack({ tiered: "stopped" }, { prefix: "other" }),
      good: stack({ tiered: "stopped" }, { prefix: "tiered/dev/kafka" }),
      at: "tieredStorage",
      says: "s3://tiers/other/",
    },
    {
      what: "the removal of the store in the deployment that deletes its last tiered topic",
      from: stack(TIERED),
      bad: stack(DELETED, { bucket: null }),
      good: stack(DELETED),
      at: "tieredStorage",
      says: "an earlier deployment",
    },
    ...["key.prefix", "storage.root"].map((key) => ({
      what: `another ${key} for a plugin that is configured in kafka.config`,
      from: byHand({}),
      bad: byHand({ [`rsm.config.${key}`]: "/other" }),
      good: byHand({ "rsm.config.key.prefix.mask": true, "rsm.config.chunk.size": 1_048_576 }),
      at: "kafka.config",
      says: `${key}=/other`,
    })),
    {
      what: "another bucket while a team may request tiered topics",
      from: withRequests("tiers", true),
      bad: withRequests("other", false),
      good: withRequests("tiers", false),
      at: "tieredStorage",
      says: "limits.tiered=false",
    },
  ],
  "tiered-segments-unreadable": [
    {
      what: "removing encryption",
      from: withConfig(ENCRYPTED),
      bad: withConfig({}),
      good: withConfig({ ...ENCRYPTED, "rsm.config.compression.enabled": true }),
      at: brokerPath("rsm.config.encryption.enabled"),
      says: "records of user.events",
    },
    {
      what: "a new key pair without the old one",
      from: withConfig(ENCRYPTED),
      bad: withConfig({ ...ROTATED, "rsm.config.encryption.key.pairs": "b" }),
      good: withConfig(ROTATED),
      at: brokerPath("rsm.config.encryption.key.pairs"),
      says: "=a,b",
    },
    {
      what: "other files for the same key pair",
      from: withConfig(ENCRYPTED),
      bad: withConfig({ ...ENCRYPTED, ...keyPair("a", "new") }),
      good: withConfig(ROTATED),
      at: brokerPath("rsm.config.encryption.key.pairs.a.private.key.file"),
      says: "with a new id",
    },
    {
      what: "another Secret for the same key pair",
      from: withConfig(ENCRYPTED),
      bad: withConfig(ENCRYPTED, keyMount("other")),
      good: withConfig(ROTATED, keyMount("other")),
      at: "additions.kafka.volumes",
      says: "keep the Secret tiered-encryption",
    },
    {
      what: "leaving the Iceberg format",
      from: withConfig({ "rsm.config.segment.format": "iceberg" }),
      bad: withConfig({}),
      good: withConfig({ "rsm.config.segment.format": "iceberg" }),
      at: brokerPath("rsm.config.segment.format"),
      says: "=iceberg",
    },
    {
      what: "another number of partitions for the index",
      from: withConfig({}),
      bad: withConfig({ [INDEX_PARTITIONS]: 5 }),
      good: withConfig({ [INDEX_PARTITIONS]: 50, ...ENCRYPTED }),
      at: brokerPath(INDEX_PARTITIONS),
      says: "=50",
    },
  ],
  "tiered-topic-left": [
    {
      what: "disabling tiered storage for a topic",
      from: stack(TIERED),
      bad: stack({ tiered: false }),
      good: stack({ tiered: "stopped" }),
      at: 'topics.items["user.events"].tiered',
      says: "tiered=stopped",
    },
  ],
};
