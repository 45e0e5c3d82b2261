/** Rules for the strings that Kubernetes parses: labels, annotations, cron schedules and ConfigMap keys. */

import { type AnnotationSetting, listExternalAnnotations } from "../../../components/externalAccess/annotations.ts";
import { listExternalListeners } from "../../../components/externalAccess/externalListeners.ts";
import { ALWAYS_ERROR, type SettingsRule } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { isQualifiedName } from "../../../components/shared/settings/values.ts";
import { formatRedacted } from "../../../kafka/values/redaction.ts";
import { isValidCronSchedule } from "../../../kafka/values/schedule.ts";

const LABEL_VALUE = /^(?:[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?$/;
const CONFIGMAP_KEY = /^[-._a-zA-Z0-9]{1,253}$/;

type Toleration = Settings["scheduling"]["tolerations"][number];
const TOLERATION_CHECKS: readonly {
  readonly broken: (toleration: Toleration) => boolean;
  readonly expected: string;
  readonly remedy: string;
}[] = [
  {
    broken: ({ key = "", operator }) => key === "" && operator !== "Exists",
    expected: "a key, or operator Exists to tolerate every taint",
    remedy: "add the taint's key",
  },
  {
    broken: ({ operator, value = "" }) => operator === "Exists" && value !== "",
    expected: "no value, because operator Exists matches any value",
    remedy: "remove the value, or set operator to Equal",
  },
  {
    broken: ({ effect, tolerationSeconds }) => tolerationSeconds !== undefined && effect !== "NoExecute",
    expected: "tolerationSeconds only with effect NoExecute",
    remedy: "set effect to NoExecute, or remove tolerationSeconds",
  },
  {
    broken: ({ key = "", value = "" }) => (key !== "" && !isQualifiedName(key)) || !LABEL_VALUE.test(value),
    expected: "a key and a value in the format of a label",
    remedy: "copy them from the node's taint",
  },
];

const listTolerations = ({ scheduling, controllers, kafka }: Settings): { path: string; toleration: Toleration }[] =>
  [
    { section: "scheduling", tolerations: scheduling.tolerations },
    { section: "controllers", tolerations: controllers.tolerations },
    ...Object.entries(kafka.pools ?? {}).map(([name, { tolerations }]) => ({
      section: `kafka.pools.${name}`,
      tolerations,
    })),
  ].flatMap(({ section, tolerations = [] }) =>
    tolerations.map((toleration, index) => ({ path: `${section}.tolerations[${index}]`, toleration })),
  );

function labelMaps({
  controllers,
  kafka,
  labels,
  scheduling,
  clients,
  monitoring,
  additions,
  externalAccess,
}: Settings): { path: string[]; map: Readonly<Record<string, string>> }[] {
  return [
    { path: ["labels"], map: labels },
    { path: ["scheduling", "nodeSelector"], map: scheduling.nodeSelector },
    { path: ["controllers", "nodeSelector"], map: controllers.nodeSelector ?? {} },
    ...Object.entries(kafka.pools ?? {}).flatMap(([name, { nodeSelector = {}, zone }]) => [
      { path: ["kafka", "pools", name, "nodeSelector"], map: nodeSelector },
      // The zone becomes a value of the pods' node selector.
      { path: ["kafka", "pools", name], map: zone === undefined ? {} : { zone } },
    ]),
    { path: ["monitoring", "prometheus", "labels"], map: monitoring.prometheus.labels },
    { path: ["monitoring", "labels"], map: monitoring.labels },
    { path: ["externalAccess", "routeLabels"], map: externalAccess.routeLabels ?? {} },
    ...Object.entries(clients.namespaces).map(([name, client]) => ({
      path: ["clients", "namespaces", name, "labels"],
      map: client.labels ?? {},
    })),
    ...Object.entries(additions).map(([app, podAdditions]) => ({
      path: ["additions", app, "labels"],
      map: podAdditions.labels ?? {},
    })),
  ];
}

function otherAnnotationMaps({ additions, connect, tieredStorage }: Settings): AnnotationSetting[] {
  const isTiered = tieredStorage.bucket !== null || tieredStorage.claim !== null;
  return [
    ...Object.entries(additions).map(([app, { annotations = {} }]) => ({
      path: ["additions", app, "annotations"],
      annotations,
    })),
    { path: ["connect", "accountAnnotations"], annotations: connect.enabled ? connect.accountAnnotations : {} },
    { path: ["tieredStorage", "accountAnnotations"], annotations: isTiered ? tieredStorage.accountAnnotations : {} },
  ];
}

function annotationMaps(settings: Settings): AnnotationSetting[] {
  // The keys of `externalAccess` are checked even while it is disabled.
  const listeners = new Set([settings.externalAccess, ...listExternalListeners(settings)]);
  return [...[...listeners].flatMap((listener) => listExternalAnnotations(listener)), ...otherAnnotationMaps(settings)];
}

/** The API server's limit for the keys and values of all annotations of one object. */
const MAX_ANNOTATION_BYTES = 256 * 1024;

const annotationBytes = (annotations: AnnotationSetting["annotations"]): number =>
  Buffer.byteLength(Object.entries(annotations).flat().join(""));

function oversizedAnnotationFindings(settings: Settings): RuleFinding[] {
  const external = listExternalListeners(settings).flatMap((listener) => {
    // Each external Service also gets the shared annotations. If those are too large alone, they are reported once.
    const shared = annotationBytes(listener.annotations) <= MAX_ANNOTATION_BYTES ? listener.annotations : {};
    return listExternalAnnotations(listener).map((setting) => ({ ...setting, shared }));
  });
  const others = otherAnnotationMaps(settings).map((setting) => ({ ...setting, shared: {} }));
  return [...external, ...others].flatMap(({ path, annotations, shared }) => {
    const bytes = annotationBytes({ ...shared, ...annotations });
    if (bytes <= MAX_ANNOTATION_BYTES) return [];
    const [[largest] = []] = Object.entries(annotations).toSorted(([, a], [, b]) => b.length - a.length);
    return {
      path: formatSettingPath(path),
      found: `${bytes} bytes of annotations for one object`,
      expected: `at most ${MAX_ANNOTATION_BYTES} bytes (256 KiB)`,
      remedy: `shorten or remove ${largest}, the largest one; a ConfigMap can contain larger data`,
    };
  });
}

export const KUBERNETES_METADATA_RULES: readonly SettingsRule[] = [
  {
    id: "label-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A label must be valid in Kubernetes.",
    check: (settings) =>
      labelMaps(settings).flatMap(({ path, map }) =>
        Object.entries(map)
          .filter(([key, value]) => !isQualifiedName(key) || !LABEL_VALUE.test(value))
          .map(([key, value]) => ({
            path: formatSettingPath([...path, key]),
            found: formatRedacted(value, key),
            expected: "a label of at most 63 letters, digits, - _ . with a letter or digit at both ends",
            remedy: "shorten it, or remove the other characters",
          })),
      ),
  },
  {
    id: "annotation-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "An annotation's key must be valid in Kubernetes.",
    check: (settings) =>
      annotationMaps(settings).flatMap(({ path, annotations }) =>
        Object.keys(annotations)
          .filter((key) => !isQualifiedName(key.toLowerCase()))
          .map((key) => ({
            path: formatSettingPath([...path, key]),
            found: JSON.stringify(key),
            expected: 'a key such as "external-dns.kubernetes.io/hostname"',
            remedy: "correct the key",
          })),
      ),
  },
  {
    id: "annotations-too-large",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "The annotations of an object must not exceed 256 KiB in total, because Kubernetes rejects the object otherwise.",
    check: oversizedAnnotationFindings,
  },
  {
    id: "toleration-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A toleration must be valid, because Kubernetes rejects the pods otherwise.",
    check: (settings) =>
      listTolerations(settings).flatMap(({ path, toleration }) =>
        TOLERATION_CHECKS.filter(({ broken }) => broken(toleration)).map(({ expected, remedy }) => ({
          path,
          found: formatRedacted(toleration),
          expected,
          remedy,
        })),
      ),
  },
  {
    id: "schedule-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A cron schedule must have five fields, each within its range, or be a shorthand such as `@daily`.",
    check: ({ kafka, topics: { drift }, backup }) =>
      [
        { path: "topics.drift.schedule", schedule: drift.schedule, orNone: ", or null" },
        { path: "kafka.rebalance.schedule", schedule: kafka.rebalance.schedule, orNone: ", or null" },
        { path: "backup.schedule", schedule: backup.schedule, orNone: "" },
        { path: "backup.drill.schedule", schedule: backup.drill.schedule, orNone: "" },
      ].flatMap(({ path, schedule, orNone }) => {
        if (schedule === null || isValidCronSchedule(schedule)) return [];
        const form = 'five fields such as "23 * * * *" (minute hour day month weekday, Sunday being 0), "@daily"';
        const remedy = "write the schedule in that form";
        return [{ path, found: JSON.stringify(schedule), expected: `${form}${orNone}`, remedy }];
      }),
  },
  {
    id: "client-env-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "The additional keys of a client namespace's ConfigMap must be valid ConfigMap keys.",
    check: ({ clients }) =>
      Object.entries(clients.namespaces).flatMap(([name, { env = {} }]) =>
        Object.keys(env)
          .filter((key) => !CONFIGMAP_KEY.test(key))
          .map((key) => ({
            path: formatSettingPath(["clients", "namespaces", name, "env", key]),
            found: JSON.stringify(key),
            expected: "letters, digits, - _ .",
            remedy: "correct the key",
          })),
      ),
  },
];
