/** Additions that would take the place of something that the platform's pods have, or that those pods could not start with. */
import { posix } from "node:path";
import { NOT_SHOWN, tellsSecret } from "../../kafka/values/plainSecrets.ts";
import { formatPath, type Segment } from "../shared/settings/path.ts";
import type { Finding } from "../shared/settings/problem.ts";
import type { PodContainer, Workload } from "./objects.ts";
import type { PodAdditions } from "./settings.ts";

/** Keys that Kubernetes' controllers or the platform's commands put on pods later. */
const SET_LATER =
  /^(?:kafka-platform\/|(?:apps|batch|statefulset)\.kubernetes\.io\/|(?:controller-revision-hash|controller-uid|job-name|pod-template-hash)$)/;

/** What start scripts set beside what a container's command shows: classArchive.sh, and ZooKeeper's java.env. */
const OF_SCRIPTS: Readonly<Record<string, readonly string[]>> = {
  kafka: ["KAFKA_OPTS"],
  zookeeper: ["ZK_SERVER_HEAP", "SERVER_JVMFLAGS", "JMXDISABLE"],
};
const ASSIGNED = /(?:^|\bexport )([A-Z_][A-Z0-9_]*)=/g;
const OF_THE_JVM = /_OPTS$|_JVMFLAGS$|_HEAP$/;

function variablesOf({ name, env = [], command = [] }: PodContainer): string[] {
  const texts = command.filter((word) => typeof word === "string");
  return [
    // Scripts take a node's id from it.
    "HOSTNAME",
    ...env.map((variable) => variable.name),
    ...texts.flatMap((text) => [...text.matchAll(ASSIGNED)].map(([, variable = ""]) => variable)),
    ...(OF_SCRIPTS[name] ?? []),
  ];
}

/** A mount below another one can't be made in a read-only volume, and hides files in any other. */
function overlap(one: string, other: string): boolean {
  const [a = "", b = ""] = [one, other].map((path) => posix.join(path, "/"));
  return a.startsWith(b) || b.startsWith(a);
}

const volumesOf = ({ template, claims }: Workload): string[] => [
  ...claims,
  ...(template.spec.volumes ?? []).map(({ name }) => name),
];
const containersOf = ({ template: { spec } }: Workload) => [...spec.containers, ...(spec.initContainers ?? [])];
const portsOf = ({ ports = [] }: PodContainer): string[] => ports.map(({ containerPort }) => String(containerPort));

interface Place {
  readonly noun: string;
  /** Each with its path below the additions of the app. */
  readonly added: (own: PodAdditions) => (readonly [path: readonly Segment[], value: string])[];
  readonly owned: (workload: Workload) => readonly string[];
  /** Default: where they are the same. */
  readonly clash?: (added: string, owned: string) => boolean;
}

const keys = (key: "labels" | "annotations", noun: string): Place => ({
  noun,
  added: (own) => Object.keys(own[key] ?? {}).map((name) => [[key, name], name]),
  owned: ({ template }) => Object.keys(template.metadata[key] ?? {}),
});
const names = (key: "env" | "volumes" | "containers") => (own: PodAdditions) =>
  (own[key] ?? []).map(({ name }, index) => [[key, index, "name"], name] as const);

const PLACES: readonly Place[] = [
  keys("labels", "label"),
  keys("annotations", "annotation"),
  { noun: "variable", added: names("env"), owned: ({ template }) => variablesOf(template.spec.containers[0]) },
  { noun: "volume", added: names("volumes"), owned: volumesOf },
  { noun: "container", added: names("containers"), owned: (pods) => containersOf(pods).map(({ name }) => name) },
  {
    noun: "mount",
    added: ({ volumeMounts = [] }) =>
      volumeMounts.map(({ mountPath }, index) => [["volumeMounts", index, "mountPath"], mountPath]),
    owned: ({ template }) => (template.spec.containers[0].volumeMounts ?? []).map(({ mountPath }) => mountPath),
    clash: overlap,
  },
  {
    noun: "port",
    added: ({ containers = [] }) =>
      containers.flatMap((one, index) => portsOf(one).map((port, at) => [["containers", index, "ports", at], port])),
    owned: (pods) => containersOf(pods).flatMap(portsOf),
  },
];

const pathOf = (app: string, below: readonly Segment[]): string => formatPath(["additions", app, ...below]);

/** @param workloads those of the app, without additions */
export function takenPlaces(app: string, own: PodAdditions, workloads: readonly Workload[]): Finding[] {
  return PLACES.flatMap(({ noun, added, owned, clash = (one, other) => one === other }) => {
    const ofPlatform = workloads.flatMap(owned);
    return added(own).flatMap(([below, value], index, all) => {
      const at = { path: pathOf(app, below), found: JSON.stringify(value) };
      const isSetLater = (noun === "label" || noun === "annotation") && SET_LATER.test(value);
      const taken = isSetLater ? value : ofPlatform.find((one) => clash(value, one));
      if (taken !== undefined) {
        const instead = noun === "variable" && OF_THE_JVM.test(value) ? "; a JVM is tuned by heap and jvmOptions" : "";
        const expected = `another ${noun}, as the platform sets the ${noun} ${taken} of these pods`;
        return [{ ...at, expected, remedy: `change it, or take it out${instead}` }];
      }
      const isTwice = all.slice(0, index).some(([, earlier]) => earlier === value);
      return isTwice ? [{ ...at, expected: `each ${noun} once`, remedy: "take one of the two out" }] : [];
    });
  });
}

/** What the first container gets, and each added one, with their paths. */
const byContainer = (own: PodAdditions) => [
  [[], own] as const,
  ...(own.containers ?? []).map((one, index) => [["containers", index], one] as const),
];

/** Variables whose values are secrets. */
export const plainVariables = (app: string, own: PodAdditions): Finding[] =>
  byContainer(own).flatMap(([above, { env = [] }]) =>
    env.flatMap(({ name, value = "" }, index) => {
      if (!tellsSecret(name, value)) return [];
      const path = pathOf(app, [...above, "env", index, "value"]);
      const remedy = "put it into a Secret, and write valueFrom: { secretKeyRef: { name: …, key: … } }";
      return [{ path, found: NOT_SHOWN, expected: `no value of ${name} in the stack file`, remedy }];
    }),
  );

/** Mounts of a volume that some pod of the app lacks. */
export function missingVolumes(app: string, own: PodAdditions, workloads: readonly Workload[]): Finding[] {
  const [first = [], ...others] = workloads.map(volumesOf);
  const ofAll = first.filter((name) => others.every((volumes) => volumes.includes(name)));
  const known = [...(own.volumes ?? []).map(({ name }) => name), ...ofAll];
  return byContainer(own).flatMap(([above, { volumeMounts = [] }]) =>
    volumeMounts.flatMap(({ name }, index) => {
      if (known.includes(name)) return [];
      const path = pathOf(app, [...above, "volumeMounts", index, "name"]);
      const remedy = `add it to ${pathOf(app, ["volumes"])}`;
      return [{ path, found: JSON.stringify(name), expected: `a volume of these pods: ${known.join(", ")}`, remedy }];
    }),
  );
}

/** Source: kubernetes.io/docs/concepts/security/pod-security-standards. */
const RESTRICTED_VOLUMES = [
  ...["configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "image"],
  ...["persistentVolumeClaim", "projected", "secret"],
];
const BASELINE_CONTEXT = { privileged: true };
const RESTRICTED_CONTEXT = { ...BASELINE_CONTEXT, allowPrivilegeEscalation: true, runAsNonRoot: false, runAsUser: 0 };

/** The usual things that a Pod Security Standard rejects. The API server accepts the workload, and then none of its pods. */
export function notAdmitted(app: string, own: PodAdditions, level: "baseline" | "restricted"): Finding[] {
  const isRestricted = level === "restricted";
  const volumes = (own.volumes ?? []).flatMap((volume, index) =>
    Object.keys(volume)
      .filter((key) => key !== "name" && (isRestricted ? !RESTRICTED_VOLUMES.includes(key) : key === "hostPath"))
      .map((key) => ({ path: pathOf(app, ["volumes", index]), found: `a volume of the type ${key}` })),
  );
  const contexts = (own.containers ?? []).flatMap(({ securityContext = {} }, index) =>
    Object.entries(isRestricted ? RESTRICTED_CONTEXT : BASELINE_CONTEXT)
      .filter(([key, value]) => securityContext[key] === value)
      .map(([key, value]) => ({ path: pathOf(app, ["containers", index, "securityContext", key]), found: `${value}` })),
  );
  return [...volumes, ...contexts].map((finding) => ({
    ...finding,
    expected: `what the Pod Security Standard ${level} admits`,
    remedy: "take it out, or set namespace.podSecurity=privileged",
  }));
}
