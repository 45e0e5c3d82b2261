/** Additions to pods, against the pods that the stack has without them. */

import { missingVolumes, notAdmitted, takenPlaces } from "../../../components/additions/conflicts.ts";
import { type Workload, workloadOf } from "../../../components/additions/objects.ts";
import type { PodAdditions } from "../../../components/additions/settings.ts";
import { ERROR, type Rule } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { kubernetesObjects } from "../../../components/shared/objects.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import type { Finding } from "../../../components/shared/settings/problem.ts";
import { groupBy } from "../../../kafka/values/lists.ts";
import { nearest } from "../../../kafka/values/nearest.ts";
import { objectsOf } from "../../contents.ts";
import { onceEach } from "../../onceEach.ts";

const workloadsByApp = onceEach((settings: Settings) => {
  const workloads = kubernetesObjects(objectsOf({ ...settings, additions: {} })).flatMap(
    (one) => workloadOf(one) ?? [],
  );
  return groupBy(workloads, ({ app }) => app);
});

/** A check of the additions of each app that the stack has. */
const eachApp =
  (check: (app: string, own: PodAdditions, workloads: readonly Workload[]) => Finding[]): Rule["check"] =>
  (settings) =>
    Object.entries(settings.additions).flatMap(([app, own]) => {
      const workloads = workloadsByApp(settings).get(app);
      return workloads ? check(app, own, workloads) : [];
    });

export const ADDITION_RULES: readonly Rule[] = [
  {
    id: "addition-without-pods",
    severity: ERROR,
    overridable: true,
    summary: "Additions name the label `app` of pods that the stack has: others would be added to nothing.",
    check: (settings) =>
      Object.keys(settings.additions).flatMap((app) => {
        const apps = [...workloadsByApp(settings).keys()].sort();
        // Settings that no objects can be made of are refused by another rule.
        if (apps.length === 0 || apps.includes(app)) return [];
        const [meant] = nearest(app, apps);
        return [
          {
            path: formatPath(["additions", app]),
            found: JSON.stringify(app),
            expected: `the label app of some of the stack's pods: ${apps.join(", ")}`,
            remedy: meant === undefined ? "take it out, or enable its component" : `did you mean ${meant}?`,
          },
        ];
      }),
  },
  {
    id: "addition-taken",
    severity: ERROR,
    overridable: false,
    summary:
      "Additions replace no label, annotation, variable, volume, mount, container or port of the platform, nor a variable of its start scripts.",
    check: eachApp(takenPlaces),
  },
  {
    id: "addition-volume-missing",
    severity: ERROR,
    overridable: false,
    summary: "An added mount names a volume that the pods have: Kubernetes rejects them otherwise.",
    check: eachApp(missingVolumes),
  },
  {
    id: "addition-container-in-job",
    severity: ERROR,
    overridable: false,
    summary: "No container is added to the pods of Jobs: a Job ends only when all of its containers have.",
    check: eachApp((app, { containers = [] }, workloads) =>
      containers.length > 0 && workloads.every(({ isJob }) => isJob)
        ? [
            {
              path: formatPath(["additions", app, "containers"]),
              found: containers.map(({ name }) => name).join(", "),
              expected: "none, as these pods belong to Jobs, which would never end",
              remedy: "take them out",
            },
          ]
        : [],
    ),
  },
  {
    id: "addition-not-admitted",
    severity: ERROR,
    overridable: true,
    summary:
      "Added volumes and containers meet the namespace's Pod Security Standard: otherwise a node stops for its restart and gets no new pod.",
    check: ({ additions, namespace: { podSecurity } }) =>
      podSecurity === "privileged"
        ? []
        : Object.entries(additions).flatMap(([app, own]) => notAdmitted(app, own, podSecurity)),
  },
];
