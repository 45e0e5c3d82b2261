/** A stack with every component on that has a switch. Most of their pods are in no stack file and no preset. */
import * as z from "zod";
import { type SettingsInput, SettingsSchema } from "../../components/schema.ts";
import { mergeTrees } from "../../stacks/settings/merge.ts";
import { load } from "./settings.ts";
import type { NamedStack } from "./stacks.ts";

/** The keys of a stack file that have `enabled`. */
export const SWITCHES: readonly string[] = Object.entries(SettingsSchema.shape).flatMap(([key, schema]) =>
  schema instanceof z.ZodObject && "enabled" in schema.shape ? [key] : [],
);

/** What components need beside their switch, to have all their pods. */
const NEEDS = {
  security: { mode: "scram-tls", networkPolicies: true },
  topics: { items: { orders: {} } },
  externalAccess: { hostTemplate: "kafka-{id}.kafka.test" },
  schemaRegistry: { schemas: { "orders-value": { type: "string" } } },
  connect: {
    plugins: { files: { image: "registry.test/plugins:1" } },
    connectors: { files: { class: "com.example.FileSink", topics: ["orders"] } },
  },
  mirrorMaker: { clusters: { there: { brokers: "kafka.example.com:9092", secret: "there" } } },
  backup: { region: "eu-central-1", bucket: "backups", secret: "backup", topics: ["orders"] },
  teams: { items: { shop: { requests: true } } },
} satisfies SettingsInput;

export const ALL_PARTS: SettingsInput = mergeTrees(
  Object.fromEntries(SWITCHES.map((key) => [key, { enabled: true }])),
  NEEDS,
);

export const ALL_PARTS_STACK: NamedStack = { title: "all parts", settings: () => load(ALL_PARTS).settings };
