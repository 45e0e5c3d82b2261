/** Tiered storage (KIP-405): what brokers and topics need for it, and what counts only with it. */

import { ALL_LOCAL, isOn, isTiered, TIERED } from "../../../kafka/tieredStorage.ts";
import { bytes, ERROR, presentTopics, type Rule, topicPath, WARNING } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { formatPath } from "../../shared/settings/path.ts";
import { type Finding, show } from "../../shared/settings/problem.ts";
import { metadataListeners, metadataTopic } from "../config/tieredStorage.ts";

const brokerPath = (key: string): string => formatPath(["kafka", "config", key]);
const configPath = (name: string, key: string): string => formatPath(["topics", "items", name, "config", key]);

const hasSystem = ({ kafka }: Settings): boolean => isOn(kafka.config[TIERED.system]);

/** What is kept on the brokers' own disks, of what is kept at all. A topic's key is the brokers' without `log.` in front. */
const LOCAL = [
  { key: "log.local.retention.ms", of: "retention.ms", setting: "retention" },
  { key: "log.local.retention.bytes", of: "retention.bytes", setting: "retentionBytes" },
] as const;

/** How local retention stands to the whole of it; brokers exit over it, and topics are refused. */
export function localOverWhole(settings: Settings): Finding[] {
  if (!hasSystem(settings)) return [];
  const { config, retention, retentionBytes } = settings.kafka;
  const whole = { retention, retentionBytes: retentionBytes === "unlimited" ? -1 : bytes(retentionBytes) };
  const isOver = (local: number, limit: number) => limit >= 0 && local !== ALL_LOCAL && (local < 0 || local > limit);
  const finding = (path: string, value: string | undefined, limit: number, limited: string): Finding => ({
    path,
    found: show(value),
    expected: `at most ${limit}, as ${limited} says`,
    remedy: `set ${path}=${limit}, or raise ${limited}`,
  });
  return LOCAL.flatMap(({ key, of, setting }) => {
    const inherited = config[key];
    if (isOver(Number(inherited ?? ALL_LOCAL), whole[setting]))
      return [finding(brokerPath(key), inherited, whole[setting], `kafka.${setting}`)];
    const topicKey = key.slice("log.".length);
    return presentTopics(settings)
      .filter(isTiered)
      .map(({ name, config: own }) => ({
        name,
        local: own[topicKey] ?? inherited,
        limit: Number(own[of] ?? whole[setting]),
      }))
      .filter(({ local, limit }) => isOver(Number(local ?? ALL_LOCAL), limit))
      .map(({ name, local, limit }) => finding(configPath(name, topicKey), local, limit, topicPath(name, setting)));
  });
}

export const TIERED_STORAGE_RULES: readonly Rule[] = [
  {
    id: "tiered-storage-missing",
    severity: ERROR,
    overridable: false,
    summary:
      "Brokers have tiered storage only with a plugin for it, and topics only where brokers do and nothing is compacted: Kafka refuses them otherwise.",
    check: (settings, { parsed }) => {
      const { config } = settings.kafka;
      const [brokers, plugin] = [brokerPath(TIERED.system), brokerPath(TIERED.plugin)];
      const using = presentTopics(settings).filter(isTiered);
      const refused = (name: string, expected: string, remedy: string) => ({
        path: parsed.topics.items[name]?.tiered ? topicPath(name, "tiered") : configPath(name, TIERED.topic),
        found: "true",
        expected,
        remedy,
      });
      return [
        ...(hasSystem(settings) && config[TIERED.plugin] === undefined
          ? [{ path: brokers, found: "true", expected: `${TIERED.plugin} beside it`, remedy: `set ${plugin}` }]
          : []),
        ...using
          .filter(() => !hasSystem(settings))
          .map(({ name }) =>
            refused(name, `brokers with ${TIERED.system}=true`, "take it out, or set tieredStorage.bucket"),
          ),
        ...using
          .filter(({ config: own }) => own["cleanup.policy"]?.includes("compact"))
          .map(({ name }) => refused(name, "a topic that is not compacted", "take it out")),
      ];
    },
  },
  {
    id: "tiered-metadata-unreachable",
    severity: ERROR,
    overridable: false,
    summary: "Brokers with tiered storage can create and reach its metadata topic: otherwise they exit.",
    check: (settings) => {
      if (!hasSystem(settings)) return [];
      const { config, replicas } = settings.kafka;
      const names = metadataListeners(settings).map(({ name }) => name);
      const listener = config[TIERED.listener];
      const factor = metadataTopic(config)?.factor ?? "";
      return [
        ...(listener === undefined || names.includes(listener.toUpperCase())
          ? []
          : [
              {
                path: brokerPath(TIERED.listener),
                found: show(listener),
                expected: `a listener of the brokers: ${names.join(", ")}`,
                remedy: "take it out: brokers use their listener for clients",
              },
            ]),
        ...(Number(config[factor] ?? 0) > replicas
          ? [
              {
                path: brokerPath(factor),
                found: show(config[factor]),
                expected: `at most ${replicas}, as kafka.replicas is ${replicas}`,
                remedy: "take it out: it is as high as the number of brokers allows, up to 3",
              },
            ]
          : []),
      ];
    },
  },
  {
    id: "local-retention-without-tiers",
    severity: WARNING,
    overridable: true,
    summary: "Local retention is only set with tiered storage: without it Kafka ignores it.",
    check: (settings) => {
      const states = (config: Settings["kafka"]["config"], key: string) =>
        Number(config[key] ?? ALL_LOCAL) !== ALL_LOCAL;
      return LOCAL.flatMap(({ key, setting }) => {
        const topicKey = key.slice("log.".length);
        const without = presentTopics(settings).filter((topic) => !isTiered(topic) && states(topic.config, topicKey));
        const finding = (path: string, value: string | undefined, system: string, limit: string): Finding => ({
          path,
          found: show(value),
          expected: `nothing, as it counts only with ${system}=true`,
          remedy: `set ${limit} instead`,
        });
        return [
          ...(!hasSystem(settings) && states(settings.kafka.config, key)
            ? [finding(brokerPath(key), settings.kafka.config[key], TIERED.system, `kafka.${setting}`)]
            : []),
          ...without.map(({ name, config }) =>
            finding(configPath(name, topicKey), config[topicKey], TIERED.topic, topicPath(name, setting)),
          ),
        ];
      });
    },
  },
];
