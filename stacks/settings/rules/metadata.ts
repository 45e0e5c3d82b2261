/** Small texts that Kubernetes reads: labels, cron schedules, keys of ConfigMaps. */

import { ERROR, type Rule } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import { SUBDOMAIN } from "../../../components/shared/settings/values.ts";
import { show } from "../../../kafka/values/plainSecrets.ts";
import { isSchedule } from "../../../kafka/values/schedule.ts";

const KEY_NAME = /^[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/;
const LABEL_VALUE = /^(?:[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$/;
const CONFIGMAP_KEY = /^[-._a-zA-Z0-9]{1,253}$/;

/** Keys of labels, annotations and taints alike: a name, after a domain and a slash where it is somebody's own. */
function isKey(key: string): boolean {
  const [name = "", domain, ...rest] = key.split("/").toReversed();
  const isDomain = domain === undefined || (SUBDOMAIN.test(domain) && domain.length <= 253);
  return KEY_NAME.test(name) && isDomain && rest.length === 0;
}

type Toleration = Settings["scheduling"]["tolerations"][number];
const TOLERATION_FORMS: readonly {
  readonly broken: (toleration: Toleration) => boolean;
  readonly expected: string;
  readonly remedy: string;
}[] = [
  {
    broken: ({ key = "", operator }) => key === "" && operator !== "Exists",
    expected: "a key, or operator Exists, which alone stands for every taint",
    remedy: "name the key of the taint",
  },
  {
    broken: ({ operator, value = "" }) => operator === "Exists" && value !== "",
    expected: "no value with operator Exists, which takes any",
    remedy: "take the value out, or set operator to Equal",
  },
  {
    broken: ({ effect, tolerationSeconds }) => tolerationSeconds !== undefined && effect !== "NoExecute",
    expected: "tolerationSeconds with effect NoExecute alone, which evicts pods",
    remedy: "set effect to NoExecute, or take tolerationSeconds out",
  },
  {
    broken: ({ key = "", value = "" }) => (key !== "" && !isKey(key)) || !LABEL_VALUE.test(value),
    expected: "key and value of a taint, spelt as those of a label",
    remedy: "copy them from the node's taint",
  },
];

function labelMaps({
  labels,
  scheduling,
  clients,
  monitoring,
  additions,
}: Settings): { path: string[]; map: Readonly<Record<string, string>> }[] {
  return [
    { path: ["labels"], map: labels },
    { path: ["scheduling", "nodeSelector"], map: scheduling.nodeSelector },
    { path: ["monitoring", "prometheus", "labels"], map: monitoring.prometheus.labels },
    { path: ["monitoring", "labels"], map: monitoring.labels },
    ...Object.entries(clients.namespaces).map(([name, client]) => ({
      path: ["clients", "namespaces", name, "labels"],
      map: client.labels ?? {},
    })),
    ...Object.entries(additions).map(([app, own]) => ({ path: ["additions", app, "labels"], map: own.labels ?? {} })),
  ];
}

export const METADATA_RULES: readonly Rule[] = [
  {
    id: "label-invalid",
    severity: ERROR,
    overridable: false,
    summary:
      "Labels are such as Kubernetes accepts: 63 characters of letters, digits, - _ . with a letter or digit at both ends.",
    check: (settings) =>
      labelMaps(settings).flatMap(({ path, map }) =>
        Object.entries(map)
          .filter(([key, value]) => !isKey(key) || !LABEL_VALUE.test(value))
          .map(([key, value]) => ({
            path: formatPath([...path, key]),
            found: show(value, key),
            expected: "a label of at most 63 letters, digits, - _ . with a letter or digit at both ends",
            remedy: "shorten or respell it",
          })),
      ),
  },
  {
    id: "annotation-invalid",
    severity: ERROR,
    overridable: false,
    summary: "Annotation keys have a form that Kubernetes accepts.",
    check: ({ externalAccess, additions }) =>
      [
        [["externalAccess"], externalAccess] as const,
        ...Object.entries(additions).map(([app, own]) => [["additions", app], own] as const),
      ].flatMap(([above, { annotations = {} }]) =>
        Object.keys(annotations)
          .filter((key) => !isKey(key.toLowerCase()))
          .map((key) => ({
            path: formatPath([...above, "annotations", key]),
            found: JSON.stringify(key),
            expected: 'a key such as "external-dns.kubernetes.io/hostname"',
            remedy: "respell the key",
          })),
      ),
  },
  {
    id: "toleration-invalid",
    severity: ERROR,
    overridable: false,
    summary: "A toleration has a key, or tolerates all taints by operator Exists: Kubernetes rejects pods with others.",
    check: ({ scheduling: { tolerations } }) =>
      tolerations.flatMap((toleration, index) =>
        TOLERATION_FORMS.filter(({ broken }) => broken(toleration)).map(({ expected, remedy }) => ({
          path: formatPath(["scheduling", "tolerations", index]),
          found: show(toleration),
          expected,
          remedy,
        })),
      ),
  },
  {
    id: "schedule-invalid",
    severity: ERROR,
    overridable: false,
    summary:
      "A cron schedule is one that Kubernetes reads: five fields, each within its range, or a word such as @daily.",
    check: ({ kafka, topics: { drift }, backup }) =>
      [
        { path: "topics.drift.schedule", schedule: drift.schedule, orNone: ", or null" },
        { path: "kafka.rebalance.schedule", schedule: kafka.rebalance.schedule, orNone: ", or null" },
        { path: "backup.schedule", schedule: backup.schedule, orNone: "" },
        { path: "backup.drill.schedule", schedule: backup.drill.schedule, orNone: "" },
      ].flatMap(({ path, schedule, orNone }) => {
        if (schedule === null || isSchedule(schedule)) return [];
        const form = 'five fields such as "23 * * * *" (minute hour day month weekday, Sunday being 0), "@daily"';
        const remedy = "write the schedule in that form";
        return [{ path, found: JSON.stringify(schedule), expected: `${form}${orNone}`, remedy }];
      }),
  },
  {
    id: "client-env-invalid",
    severity: ERROR,
    overridable: false,
    summary: "Additional keys of a client namespace's ConfigMap are valid ConfigMap keys.",
    check: ({ clients }) =>
      Object.entries(clients.namespaces).flatMap(([name, { env = {} }]) =>
        Object.keys(env)
          .filter((key) => !CONFIGMAP_KEY.test(key))
          .map((key) => ({
            path: formatPath(["clients", "namespaces", name, "env", key]),
            found: JSON.stringify(key),
            expected: "letters, digits, - _ .",
            remedy: "respell the key",
          })),
      ),
  },
];
