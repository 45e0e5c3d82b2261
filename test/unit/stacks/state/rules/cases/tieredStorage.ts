/** Changes of tiered storage: what each rule refuses, and the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { STORE } from "../../../../../cases/tieredStorage.ts";
import { type ChangeCases, events } from "./case.ts";

const stack = (topic: Parameters<typeof events>[0], store: SettingsInput["tieredStorage"] = {}): SettingsInput => ({
  ...events(topic),
  tieredStorage: { ...STORE, ...store },
});
const TIERED = { tiered: true } as const;
const DELETED = { config: { "remote.storage.enable": false, "remote.log.delete.on.disable": true } };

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
      what: "another prefix, also for a topic that copies no more",
      from: stack({ tiered: "stopped" }),
      bad: stack({ tiered: "stopped" }, { prefix: "other" }),
      good: stack({ tiered: "stopped" }, { prefix: "tiered/dev/kafka" }),
      at: "tieredStorage",
      says: "s3://tiers/other/",
    },
    {
      what: "no store, in the up that takes the last topic off it",
      from: stack(TIERED),
      bad: stack(DELETED, { bucket: null }),
      good: stack(DELETED),
      at: "tieredStorage",
      says: "an earlier deployment",
    },
  ],
  "tiered-topic-left": [
    {
      what: "a topic that is tiered no more",
      from: stack(TIERED),
      bad: stack({ tiered: false }),
      good: stack({ tiered: "stopped" }),
      at: 'topics.items["user.events"].tiered',
      says: "tiered=stopped",
    },
  ],
};
