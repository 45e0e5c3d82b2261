/**
 * Rules for the `additions` setting, with which users add labels, volumes, containers and more to the stack's pods. The
 * rules compare the additions with the pods that the stack would have without them.
 */

import { findAdditionConflicts } from "../../../components/additions/checks/conflicts.ts";
import { findInvalidFields } from "../../../components/additions/checks/fields.ts";
import { findHiddenImageFolders } from "../../../components/additions/checks/imageFolders.ts";
import { findMisplacedContainers } from "../../../components/additions/checks/lifetimes.ts";
import { findReadersOfEmptyLogFolder } from "../../../components/additions/checks/logVolume.ts";
import { findHarmfulPodFields, findReplacedSecurityFields } from "../../../components/additions/checks/podFields.ts";
import {
  findCapabilitiesWithoutDrop,
  findPodSecurityViolations,
} from "../../../components/additions/checks/podSecurity.ts";
import { findUnprivilegedInitContainers } from "../../../components/additions/checks/privileges.ts";
import { findMissingPluginFetcher, findMountsWithoutVolume } from "../../../components/additions/checks/references.ts";
import { type PodWorkload, toPodWorkload } from "../../../components/additions/objects.ts";
import type { PodAdditions } from "../../../components/additions/settings.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { memoize } from "../../../components/shared/memoize.ts";
import { listKubernetesObjects } from "../../../components/shared/objects.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import { componentSpecsForSettings } from "../../contents.ts";

const workloadsByApp = memoize((settings: Settings) => {
  // Additions may override the labels and annotations that `podDefaults: 2` adds.
  const plain: Settings = { ...settings, additions: {}, podDefaults: null };
  const workloads = listKubernetesObjects(componentSpecsForSettings(plain)).flatMap(
    (object) => toPodWorkload(object) ?? [],
  );
  return Map.groupBy(workloads, ({ app }) => app);
});

/** Builds a rule check that runs `check` on the additions of each app in the stack. */
const forEachApp =
  (
    check: (
      app: string,
      podAdditions: PodAdditions,
      workloads: readonly PodWorkload[],
      settings: Settings,
    ) => RuleFinding[],
  ) =>
  (settings: Settings): RuleFinding[] =>
    Object.entries(settings.additions).flatMap(([app, podAdditions]) => {
      const workloads = workloadsByApp(settings).get(app);
      return workloads ? check(app, podAdditions, workloads, settings) : [];
    });

const findTakenAdditions = memoize(
  forEachApp((app, podAdditions, workloads, { namespace }) => [
    ...findAdditionConflicts(app, podAdditions, workloads),
    ...findReplacedSecurityFields(app, podAdditions, namespace),
  ]),
);

/** Whether `addition-taken` reports this path. Such an addition must go anyway, so other rules need not mention it. */
export const isAdditionTaken = (settings: Settings, path: string): boolean =>
  findTakenAdditions(settings).some((finding) => finding.path === path);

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
      "An addition must not replace any label, annotation, environment variable, volume, mount, container, port or security setting that the platform or its start scripts use.",
    check: findTakenAdditions,
  },
  {
    id: "addition-hides-image",
    severity: ALWAYS_ERROR,
    // The volume may contain a full copy of the folder, and a custom image may have another layout.
    overridable: true,
    summary:
      "An added mount must not hide the image's programs and libraries, because the container cannot start without them.",
    check: forEachApp((app, podAdditions, _, settings) =>
      findHiddenImageFolders(app, podAdditions, settings).filter(({ path }) => !isAdditionTaken(settings, path)),
    ),
  },
  {
    id: "addition-field-invalid",
    severity: ALWAYS_ERROR,
    // A newer Kubernetes release may know more fields.
    overridable: true,
    summary:
      "An addition must use the field names and types of a pod spec, because the API server rejects it otherwise.",
    check: forEachApp(findInvalidFields),
  },
  {
    id: "addition-pod-field-harmful",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "Added DNS settings, sysctls and other pod fields must not keep the pods from starting or from finding each other.",
    check: forEachApp((app, podAdditions, _, { namespace }) => findHarmfulPodFields(app, podAdditions, namespace)),
  },
  {
    id: "addition-container-misplaced",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "An added container must keep running, and an added init container must exit. Otherwise the pod never becomes ready.",
    check: forEachApp(findMisplacedContainers),
  },
  {
    id: "addition-lacks-privileges",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "An init container that runs `chown` or sets a sysctl should request the necessary privileges, because added containers run as non-root and without capabilities by default.",
    check: forEachApp(findUnprivilegedInitContainers),
  },
  {
    id: "addition-logs-empty",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If an added container reads the volume `logs`, you should set `storage.logs`. Otherwise Kafka nodes log only to the console, and the volume stays empty.",
    check: forEachApp((app, podAdditions, _, settings) => findReadersOfEmptyLogFolder(app, podAdditions, settings)),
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
    summary:
      "You must not add `pluginFetcher` settings to pods that download no plugin archives, because the settings would have no effect.",
    check: forEachApp(findMissingPluginFetcher),
  },
  {
    id: "addition-container-in-job",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "You must not add a container to a Job's pod, because a Job finishes only when all its containers exit.",
    check: forEachApp((app, { containers = [] }, workloads) =>
      containers.length > 0 && workloads.every(({ isJob }) => isJob)
        ? [
            {
              path: formatSettingPath(["additions", app, "containers"]),
              found: containers.map(({ name }) => name).join(", "),
              expected: "no additional container",
              remedy: "move them to initContainers, with restartPolicy: Always for those that keep running",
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
      "Added volumes, containers and pod fields must meet the namespace's Pod Security Standard. Otherwise Kubernetes rejects the new pod after the old pod has already stopped.",
    check: ({ additions, namespace }) =>
      Object.entries(additions).flatMap(([app, podAdditions]) =>
        namespace.podSecurity === "privileged"
          ? []
          : [
              ...findPodSecurityViolations(app, podAdditions, namespace.podSecurity),
              ...findCapabilitiesWithoutDrop(app, podAdditions, namespace),
            ],
      ),
  },
];
