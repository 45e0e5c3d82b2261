/** Rules of `tieredStorage`. Those that hold for any plugin are in components/brokers/rules/tieredStorage.ts. */

import { humanDuration } from "../../kafka/values/units.ts";
import { versionFacts } from "../../kafka/versions.ts";
import { bytes, ERROR, PRODUCTION_WARNING, presentTopics, type Rule, STRICT, topicPath, WARNING } from "../rule.ts";
import type { Settings } from "../settings.ts";
import { formatPath, isTree } from "../shared/settings/path.ts";
import { type Finding, show } from "../shared/settings/problem.ts";
import { ownedProperties } from "./properties.ts";
import { hasStore } from "./settings.ts";

/** Up to 4.3.1 retention by size deletes remote segments too early (KAFKA-20732). */
const FIRST_SAFE = "4.3.2";
/** Copier threads hold 80 MiB of parts, and reader threads chunks of 4 MiB each, beside the log cleaner's 128 MiB. */
const LEAST_HEAP = "512m";

const withStore =
  (check: Rule["check"]): Rule["check"] =>
  (settings, context) =>
    hasStore(settings.tieredStorage) ? check(settings, context) : [];

const when = (isSo: boolean, finding: Finding): Finding[] => (isSo ? [finding] : []);

function incomplete({ tieredStorage: { bucket, claim, region, endpoint, plugin } }: Settings): Finding[] {
  const sources = [plugin.image, plugin.archives?.[0]].filter((source) => source !== undefined).length;
  return [
    ...when(bucket !== null && claim !== null, {
      path: "tieredStorage.claim",
      found: `${show(claim)} beside a bucket`,
      expected: "one store",
      remedy: "take one of the two out",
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
      expected: "either an image or archives, as Kafka brings no plugin of its own",
      remedy: "name one of the two, see docs/tiered-storage.md",
    }),
  ];
}

export const TIERED_STORE_RULES: readonly Rule[] = [
  {
    id: "tiered-store-incomplete",
    severity: ERROR,
    overridable: false,
    summary: "`tieredStorage` names one store and one source of the plugin: brokers don't start without them.",
    check: withStore(incomplete),
  },
  {
    id: "tiered-store-unused",
    severity: WARNING,
    overridable: true,
    summary: "Settings of `tieredStorage` come with a bucket or a claim: nothing reads them without one.",
    check: ({ tieredStorage }, { own }) => {
      const said = own(["tieredStorage"]);
      const keys = isTree(said) ? Object.keys(said) : [];
      return when(!hasStore(tieredStorage) && keys.length > 0 && !keys.includes("bucket"), {
        path: "tieredStorage.bucket",
        found: `nothing, beside tieredStorage.${keys.join(", tieredStorage.")}`,
        expected: "a bucket, as nothing reads these before",
        remedy: "name one, or write bucket: null to keep them for later",
      });
    },
  },
  {
    id: "tiered-key-owned",
    severity: ERROR,
    overridable: false,
    summary:
      "`kafka.config` may tune the plugin of `tieredStorage`, but not choose it or its store: one value, one place.",
    check: (settings, { parsed }) =>
      Object.keys(ownedProperties(settings))
        .filter((key) => Object.hasOwn(parsed.kafka.config, key))
        .map((key) => ({
          path: formatPath(["kafka", "config", key]),
          found: show(parsed.kafka.config[key], key),
          expected: "nothing here, because it follows from tieredStorage",
          remedy: "take it out",
        })),
  },
  {
    id: "tiered-release",
    severity: ERROR,
    overridable: true,
    summary: `Tiered storage runs on Kafka ${FIRST_SAFE} or later: earlier releases may delete remote records too early (KAFKA-20732).`,
    check: withStore(({ kafka: { version } }) =>
      when(versionFacts(version) !== undefined && version.localeCompare(FIRST_SAFE, "en", { numeric: true }) < 0, {
        path: "kafka.version",
        found: version,
        expected: `${FIRST_SAFE} or later with tieredStorage`,
        remedy: "upgrade Kafka first, see docs/upgrading.md",
      }),
    ),
  },
  {
    id: "tiered-heap-too-small",
    severity: STRICT,
    overridable: true,
    summary: "The brokers' heap has room for the buffers of tiered storage: a broker that runs out of it exits.",
    check: withStore(({ kafka: { heap } }) =>
      when(bytes(heap) < bytes(LEAST_HEAP), {
        path: "kafka.heap",
        found: heap,
        expected: `at least ${LEAST_HEAP} with tieredStorage`,
        remedy: `set kafka.heap=${LEAST_HEAP}`,
      }),
    ),
  },
  {
    id: "tiered-plugin-fetched",
    severity: PRODUCTION_WARNING,
    overridable: true,
    summary: "In production the plugin comes from an image: archives are fetched for every new pod of a broker.",
    check: withStore(({ tieredStorage: { plugin } }) =>
      when(plugin.image === undefined && plugin.archives !== undefined, {
        path: "tieredStorage.plugin.archives",
        found: "archives",
        expected: "an image, as no broker's pod starts while their server is down",
        remedy: "set tieredStorage.plugin.image, or override this rule for a server of your own",
      }),
    ),
  },
  {
    id: "tiered-local-retention",
    severity: WARNING,
    overridable: true,
    summary:
      "Local retention belongs to a tiered topic, and is shorter than its retention: otherwise it frees no disk.",
    check: (settings, { parsed }) =>
      presentTopics(settings).flatMap(({ name, config }) => {
        const { tiered, localRetention } = parsed.topics.items[name] ?? {};
        const path = topicPath(name, "localRetention");
        const found = humanDuration(localRetention ?? settings.tieredStorage.localRetention);
        if (tiered !== true) {
          const remedy = `take it out, or set ${topicPath(name, "tiered")}=true`;
          return when(localRetention !== undefined, { path, found, expected: "nothing without tiered: true", remedy });
        }
        const expected = "less than the topic's retention, as brokers keep all records otherwise";
        const remedy = `lower it, or raise ${topicPath(name, "retention")}`;
        return when(config["local.retention.ms"] === config["retention.ms"], { path, found, expected, remedy });
      }),
  },
];
