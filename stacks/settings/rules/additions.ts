/**
 * Rules for the `additions` setting, with which users add labels, volumes, containers and more to the stack's pods. The
 * rules compare the additions with the pods that the stack would have without them.
 */

import {
  findAdditionConflicts,
  findMissingPluginFetcher,
  findMountsWithoutVolume,
  findPodSecurityViolations,
} from "../../../components/additions/conflicts.ts";
import { type PodWorkload, toPodWorkload } from "../../../components/additions/objects.ts";
import type { PodAdditions } from "../../../components/additions/settings.ts";
import { ALWAYS_ERROR, type SettingsRule } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { memoize } from "../../../components/shared/memoize.ts";
import { listKubernetesObjects } from "../../../components/shared/objects.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { groupBy } from "../../../kafka/values/lists.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import { componentSpecsForSettings } from "../../contents.ts";

const workloadsByApp = memoize((settings: Settings) => {
  // Additions may override the labels and annotations that `podDefaults: 2` adds.
  const plain: Settings = { ...settings, additions: {}, podDefaults: null };
  const workloads = listKubernetesObjects(componentSpecsForSettings(plain)).flatMap(
    (object) => toPodWorkload(object) ?? [],
  );
  return groupBy(workloads, ({ app }) => app);
});

/** Builds a rule check that runs `check` on the additions of each app in the stack. */
const forEachApp =
  (
    check: (app: string, podAdditions: PodAdditions, workloads: readonly PodWorkload[]) => RuleFinding[],
  ): SettingsRule["check"] =>
  (settings) =>
    Object.entries(settings.additions).flatMap(([app, podAdditions]) => {
      const workloads = workloadsByApp(settings).get(app);
      return workloads ? check(app, podAdditions, workloads) : [];
    });

export const POD_ADDITION_RULES: readonly SettingsRule[] = [
  {
    id: "addition-without-pods",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary: "An addition must refer to the `app` label of pods in the stack. Otherwise it has no effect.",
    check: (settings) =>
      Object.keys(settings.additions).flatMap((app) => {
        const apps = [...workloadsByApp(settings).keys()].sort();
        // `apps` is empty if the settings yield no objects at all. Another rule reports that case.
        if (apps.length === 0 || apps.includes(app)) return [];
        const [closest] = suggestSimilarWords(app, apps);
        return [
          {
            path: formatSettingPath(["additions", app]),
            found: JSON.stringify(app),
            expected: `the app label of pods in the stack: ${apps.join(", ")}`,
            remedy: closest === undefined ? "remove it, or enable its component" : `did you mean ${closest}?`,
          },
        ];
      }),
  },
  {
    id: "addition-taken",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "An addition must not replace a label, annotation, variable, volume, mount, container or port of the platform, or a variable of its start scripts.",
    check: forEachApp(findAdditionConflicts),
  },
  {
    id: "addition-volume-missing",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "An added mount must refer to a volume of the pod, because Kubernetes rejects the pod otherwise.",
    check: forEachApp(findMountsWithoutVolume),
  },
  {
    id: "addition-without-fetcher",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary: "`pluginFetcher` has an effect only on pods that download plugin archives.",
    check: forEachApp(findMissingPluginFetcher),
  },
  {
    id: "addition-container-in-job",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A Job's pod must not get an additional container, because a Job finishes only when all its containers exit.",
    check: forEachApp((app, { containers = [] }, workloads) =>
      containers.length > 0 && workloads.every(({ isJob }) => isJob)
        ? [
            {
              path: formatSettingPath(["additions", app, "containers"]),
              found: containers.map(({ name }) => name).join(", "),
              expected: "no additional container",
              remedy: "remove the containers",
            },
          ]
        : [],
    ),
  },
  {
    id: "addition-not-admitted",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "Added volumes and containers must meet the namespace's Pod Security Standard. Otherwise a Kafka node stops for its restart and gets no new pod.",
    check: ({ additions, namespace: { podSecurity } }) =>
      podSecurity === "privileged"
        ? []
        : Object.entries(additions).flatMap(([app, podAdditions]) =>
            findPodSecurityViolations(app, podAdditions, podSecurity),
          ),
  },
];
