/**
 * Rules for the `tieredStorage` settings. The rules that apply to any plugin are in
 * components/brokers/rules/tieredStorage.ts.
 */

import { listBrokerHeaps } from "../../kafka/brokers/pools.ts";
import { findKafkaVersionInfo, isReleaseBefore } from "../../kafka/versions.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  PRODUCTION_ONLY_WARNING,
  type SettingsRule,
  sizeInBytes,
  WARN_IN_DEV_ERROR_IN_PROD,
} from "../rule.ts";
import type { Settings } from "../settings.ts";
import { findEndpointProblems, findUnknownRegion } from "../shared/s3/bucketRules.ts";
import { formatSettingPath, isJsonObject } from "../shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../shared/settings/problem.ts";
import { findArchiveProblems } from "./archives.ts";
import { findCredentialProblems, tieredBucketLocation } from "./bucketAccess.ts";
import { findPluginConflicts } from "./pluginConflicts.ts";
import { PLUGIN_RELEASE_RULE } from "./pluginRelease.ts";
import { managedTieredProperties } from "./properties.ts";
import { hasTieredStore } from "./settings.ts";
import { TIERED_TOPIC_RULES } from "./topicRules.ts";

/** Up to 4.3.1 retention by size deletes remote segments too early (KAFKA-20732). */
const MIN_KAFKA_VERSION = "4.3.2";
/** The heap must fit 80 MiB of upload parts, a 4 MiB chunk for each reader thread, and the log cleaner's 128 MiB. */
const MIN_HEAP = "512m";

const withStore =
  (check: SettingsRule["check"]): SettingsRule["check"] =>
  (settings, context) =>
    hasTieredStore(settings.tieredStorage) ? check(settings, context) : [];

const when = (condition: boolean, finding: RuleFinding): RuleFinding[] => (condition ? [finding] : []);

function findIncompleteSettings({
  tieredStorage: { bucket, claim, region, endpoint, plugin },
}: Settings): RuleFinding[] {
  const sources = [plugin.image, plugin.archives?.[0]].filter((source) => source !== undefined).length;
  return [
    ...when(bucket !== null && claim !== null, {
      path: "tieredStorage.claim",
      found: `${formatRedacted(claim)}, together with a bucket`,
      expected: "either a bucket or a claim",
      remedy: "remove one of the two",
    }),
    ...when(bucket !== null && endpoint === null && region === null, {
      path: "tieredStorage.region",
      found: "nothing",
      expected: "the region of a bucket on AWS",
      remedy: "set tieredStorage.region=eu-central-1, or tieredStorage.endpoint for another server",
    }),
    ...when(sources !== 1, {
      path: "tieredStorage.plugin",
      found: sources === 0 ? "nothing" : "an image and archives",
      expected: "either an image or archives, because Kafka does not include a plugin",
      remedy:
        sources === 0
          ? "list the archives in tieredStorage.plugin.archives as docs/tiered-storage.md shows, or set tieredStorage.plugin.image=<image>"
          : "remove tieredStorage.plugin.image or tieredStorage.plugin.archives",
    }),
  ];
}

/** Finds settings that the chosen store or plugin source does not read. */
function findUnreadSettings({ tieredStorage }: Settings): RuleFinding[] {
  const { bucket, plugin } = tieredStorage;
  const unread = (key: string, value: string | null | undefined, reason: string) =>
    when(typeof value === "string", {
      message: `tieredStorage.${key} has no effect ${reason}.`,
      path: `tieredStorage.${key}`,
      found: formatRedacted(value),
      expected: `no value ${reason}`,
      remedy: "remove it",
    });
  return [
    ...(bucket === null ? (["region", "endpoint", "secret"] as const) : []).flatMap((key) =>
      unread(key, tieredStorage[key], "with a claim"),
    ),
    ...(plugin.image === undefined ? unread("plugin.folder", plugin.folder, "without an image") : []),
  ];
}

/** The settings that replace a plugin property, and whose defaults would otherwise take over unnoticed. */
const SETTING_BY_OWNED_KEY: Readonly<Record<string, string>> = {
  "rsm.config.key.prefix": "prefix",
  "rsm.config.fetch.chunk.cache.size": "cache",
  "rsm.config.storage.s3.region": "region",
};

function remedyForOwnedKey(key: string, value = ""): string {
  const setting = SETTING_BY_OWNED_KEY[key];
  // A size of -1 means an unbounded cache, which `tieredStorage.cache` does not offer.
  if (setting === undefined || value === "" || value === "-1") return "remove it";
  return `remove it, and set tieredStorage.${setting}=${value}`;
}

export const TIERED_PLUGIN_RULES: readonly SettingsRule[] = [
  {
    id: "tiered-store-incomplete",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "`tieredStorage` must specify exactly one store and one source for the plugin, because brokers cannot start without them.",
    check: withStore(findIncompleteSettings),
  },
  {
    id: "tiered-store-unused",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "`tieredStorage` should have a bucket or a claim, because its other settings have no effect without one.",
    check: (settings, { own }) => {
      if (hasTieredStore(settings.tieredStorage)) return findUnreadSettings(settings);
      const configured = own(["tieredStorage"]);
      const keys = isJsonObject(configured) ? Object.keys(configured) : [];
      return when(keys.length > 0 && !keys.includes("bucket"), {
        path: "tieredStorage.bucket",
        found: `none, although tieredStorage.${keys.join(", tieredStorage.")} is set`,
        expected: "a bucket or a claim",
        remedy: "specify a bucket, or write bucket: null to keep these settings for later",
      });
    },
  },
  {
    id: "tiered-key-owned",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "`kafka.config` must not select the tiered storage plugin or its store, because `tieredStorage` does that. You can still tune the plugin there.",
    check: (settings, { parsed }) =>
      Object.keys(managedTieredProperties(settings))
        .filter((key) => Object.hasOwn(parsed.kafka.config, key))
        .map((key) => ({
          path: formatSettingPath(["kafka", "config", key]),
          found: formatRedacted(parsed.kafka.config[key], key),
          expected: "no value, because it is derived from tieredStorage",
          remedy: remedyForOwnedKey(key, parsed.kafka.config[key]),
        })),
  },
  {
    id: "tiered-release",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary: `To use tiered storage, you must run Kafka ${MIN_KAFKA_VERSION} or later, because earlier releases may delete remote records too early (KAFKA-20732).`,
    check: withStore(({ kafka: { version } }) =>
      when(findKafkaVersionInfo(version) !== undefined && isReleaseBefore(version, MIN_KAFKA_VERSION), {
        path: "kafka.version",
        found: version,
        expected: `${MIN_KAFKA_VERSION} or later with tieredStorage`,
        remedy: "upgrade Kafka first; see docs/upgrading.md",
      }),
    ),
  },
  PLUGIN_RELEASE_RULE,
  {
    id: "tiered-heap-too-small",
    severity: WARN_IN_DEV_ERROR_IN_PROD,
    overridable: true,
    summary:
      "The brokers' heap must have room for the buffers of tiered storage, because a broker that runs out of heap exits.",
    check: withStore((settings) =>
      listBrokerHeaps(settings).flatMap(({ path, heap }) =>
        when(sizeInBytes(heap) < sizeInBytes(MIN_HEAP), {
          path,
          found: heap,
          expected: `at least ${MIN_HEAP} with tieredStorage`,
          remedy: `set ${path}=${MIN_HEAP}`,
        }),
      ),
    ),
  },
  {
    id: "tiered-plugin-fetched",
    severity: PRODUCTION_ONLY_WARNING,
    overridable: true,
    summary:
      "In production, the plugin should come from an image. Archives are downloaded for every new broker pod, so no broker can start while their server is down.",
    check: withStore(({ tieredStorage: { plugin } }) =>
      when(plugin.image === undefined && plugin.archives !== undefined, {
        path: "tieredStorage.plugin.archives",
        found: "archives",
        expected: "an image",
        remedy: "set tieredStorage.plugin.image, or allow this rule if you run the download server yourself",
      }),
    ),
  },
  {
    id: "tiered-archives-incomplete",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The plugin's archives should include `core` and the backend for your store, both from the same release, because brokers cannot start without those classes.",
    check: withStore(({ tieredStorage }) => findArchiveProblems(tieredStorage)),
  },
  {
    id: "tiered-plugin-misconfigured",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "The properties of the tiered storage plugin must be complete and its files must be mounted, because brokers cannot start otherwise.",
    check: findPluginConflicts,
  },
  {
    id: "tiered-region-unknown",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "`tieredStorage.region` must be an AWS region unless `tieredStorage.endpoint` is set. Otherwise brokers cannot copy any segments.",
    check: (settings) =>
      settings.tieredStorage.bucket === null ? [] : findUnknownRegion("tieredStorage", tieredBucketLocation(settings)),
  },
  {
    id: "tiered-bucket-unreachable",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The tiered storage bucket should have an S3 endpoint and matching credentials. Otherwise brokers can neither copy nor delete segments, and their volumes fill up.",
    check: (settings) => {
      if (settings.tieredStorage.bucket === null) return [];
      const endpointProblems = findEndpointProblems("tieredStorage", tieredBucketLocation(settings));
      return endpointProblems.length > 0 ? endpointProblems : findCredentialProblems(settings);
    },
  },
  ...TIERED_TOPIC_RULES,
];
