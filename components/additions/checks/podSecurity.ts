/**
 * Checks additions against the Pod Security Standards. The API server accepts a workload that violates them, but rejects
 * all of its pods. The controls follow k8s.io/pod-security-admission for Kubernetes 1.37.
 */
import { getAtPath, isJsonObject, type JsonObject, type SettingPathSegment } from "../../shared/settings/path.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import { type ContainerNamespace, keepsDropAll } from "../containers.ts";
import { additionPath, listAddedContainers } from "../paths.ts";
import type { PodAdditions } from "../settings.ts";
import { isVolumeType } from "./fields.ts";
import { isNamespacedSysctl, listSysctlNames, SAFE_SYSCTLS } from "./sysctls.ts";

type Level = "baseline" | "restricted";

interface Violation {
  readonly path: readonly SettingPathSegment[];
  readonly found: string;
  readonly expected: string;
  /** The most permissive standard that forbids it. */
  readonly forbiddenBy: Level;
  readonly severity?: "warning";
}

interface Control {
  /** The keys that lead to the field. `*` stands for each item of a list. */
  readonly field: string;
  readonly forbiddenBy: Level;
  readonly expected: string;
  readonly allows: (value: unknown) => boolean;
  readonly severity?: "warning";
}

const only = (forbiddenBy: Level, field: string, allowed: readonly unknown[]): Control => ({
  field,
  forbiddenBy,
  expected: allowed.filter((value) => value !== "" && value !== 0).join(", ") || "no value",
  allows: (value) => allowed.includes(value),
});

const BASELINE_CAPABILITIES = [
  ...["AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD", "NET_BIND_SERVICE"],
  ...["SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"],
];
const SELINUX_TYPES = ["", "container_t", "container_init_t", "container_kvm_t", "container_engine_t"];
const RESTRICTED_VOLUMES = [
  ...["configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "image"],
  ...["persistentVolumeClaim", "projected", "secret"],
];
const HANDLERS = ["livenessProbe", "readinessProbe", "startupProbe", "lifecycle.postStart", "lifecycle.preStop"];

/** A profile type that does not exist is left to the check of the fields. */
const confined = (profile: string): Control => ({
  field: `securityContext.${profile}.type`,
  forbiddenBy: "baseline",
  expected: "RuntimeDefault or Localhost",
  allows: (value) => value !== "Unconfined",
});

const POD_AND_CONTAINER_CONTROLS: readonly Control[] = [
  confined("appArmorProfile"),
  confined("seccompProfile"),
  only("baseline", "securityContext.seLinuxOptions.type", SELINUX_TYPES),
  only("baseline", "securityContext.seLinuxOptions.user", [""]),
  only("baseline", "securityContext.seLinuxOptions.role", [""]),
  only("baseline", "securityContext.windowsOptions.hostProcess", [false]),
];

const CONTAINER_CONTROLS: readonly Control[] = [
  ...POD_AND_CONTAINER_CONTROLS,
  only("baseline", "securityContext.privileged", [false]),
  only("baseline", "securityContext.capabilities.add.*", BASELINE_CAPABILITIES),
  only("baseline", "securityContext.procMount", ["Default"]),
  only("baseline", "ports.*.hostPort", [0]),
  // Releases before 1.34 admit these fields.
  ...HANDLERS.flatMap((handler) => [`${handler}.httpGet.host`, `${handler}.tcpSocket.host`]).map(
    (field): Control => ({ ...only("baseline", field, [""]), severity: "warning" }),
  ),
  only("restricted", "securityContext.allowPrivilegeEscalation", [false]),
  only("restricted", "securityContext.runAsNonRoot", [true]),
  only("restricted", "securityContext.capabilities.add.*", ["NET_BIND_SERVICE"]),
  {
    field: "securityContext.runAsUser",
    forbiddenBy: "restricted",
    expected: "a user other than root",
    allows: (value) => value !== 0,
  },
  {
    field: "securityContext.capabilities.drop",
    forbiddenBy: "restricted",
    expected: "a list that contains ALL",
    allows: (value) => !Array.isArray(value) || value.includes("ALL"),
  },
];

/** In these fields, null removes a default that the restricted standard requires. */
const REQUIRED_DEFAULTS = ["allowPrivilegeEscalation", "capabilities", "capabilities.drop"].map(
  (field) => `securityContext.${field}`,
);

function valuesAt(
  value: unknown,
  [key, ...rest]: readonly string[],
  path: readonly SettingPathSegment[],
): (readonly [path: readonly SettingPathSegment[], value: unknown])[] {
  if (key === undefined) return value === undefined ? [] : [[path, value]];
  if (key !== "*") return valuesAt(getAtPath(value, [key]), rest, [...path, key]);
  return Array.isArray(value) ? value.flatMap((item, index) => valuesAt(item, rest, [...path, index])) : [];
}

/** A value of the wrong type is left to the check of the fields, whose remedy does not lower the standard. */
const isQuotedBoolean = (value: unknown): boolean =>
  typeof value === "string" && /^(?:true|false|yes|no)$/i.test(value);

const applyControls = (
  controls: readonly Control[],
  object: object,
  above: readonly SettingPathSegment[],
): Violation[] =>
  controls.flatMap(({ field, allows, ...control }) =>
    valuesAt(object, field.split("."), above)
      .filter(([, value]) => value !== null && !isQuotedBoolean(value) && !allows(value))
      .map(([path, value]) => ({ ...control, path, found: JSON.stringify(value) })),
  );

const containerViolations = (container: JsonObject, above: readonly SettingPathSegment[]): Violation[] => [
  ...applyControls(CONTAINER_CONTROLS, container, above),
  ...REQUIRED_DEFAULTS.flatMap((field) => valuesAt(container, field.split("."), above))
    .filter(([, value]) => value === null)
    .map(([path]): Violation => ({ path, found: "null", expected: "the default", forbiddenBy: "restricted" })),
];

const volumeViolations = ({ volumes = [] }: PodAdditions): Violation[] =>
  volumes.flatMap((volume, index) =>
    Object.keys(volume)
      .filter((key) => isVolumeType(key) && !RESTRICTED_VOLUMES.includes(key))
      .map((key) => ({
        path: ["volumes", index],
        found: `a volume of type ${key}`,
        expected: "another type, such as persistentVolumeClaim",
        forbiddenBy: key === "hostPath" ? "baseline" : "restricted",
      })),
  );

const podViolations = (additions: PodAdditions): Violation[] => [
  ...applyControls(POD_AND_CONTAINER_CONTROLS, additions, []),
  ...listSysctlNames(additions)
    // No standard admits the other sysctls, so a lower one would not help.
    .filter(([, name]) => isNamespacedSysctl(name) && !SAFE_SYSCTLS.includes(name))
    .map(([path, found]): Violation => ({ path, found, expected: SAFE_SYSCTLS.join(", "), forbiddenBy: "baseline" })),
  ...Object.entries(additions.annotations ?? {})
    .filter(([key]) => key.startsWith("container.apparmor.security.beta.kubernetes.io/"))
    .filter(([, profile]) => !/^(?:$|runtime\/default$|localhost\/)/.test(profile))
    .map(
      ([key, found]): Violation => ({
        path: ["annotations", key],
        found,
        expected: "runtime/default or localhost/<profile>",
        forbiddenBy: "baseline",
      }),
    ),
];

export function findPodSecurityViolations(app: string, additions: PodAdditions, level: Level): RuleFinding[] {
  const violations = [
    ...volumeViolations(additions),
    ...podViolations(additions),
    ...listAddedContainers(additions).flatMap(([path, container]) => containerViolations(container, path)),
  ].filter(({ forbiddenBy }) => level === "restricted" || forbiddenBy === "baseline");
  const byPath = Map.groupBy(violations, ({ path }) => additionPath(app, path));
  // If both standards forbid a value, the last violation describes the stricter one, and the first decides the remedy.
  return [...byPath].flatMap(([path, [first, second]]) => {
    if (first === undefined) return [];
    const sufficient = first.forbiddenBy === "baseline" ? "privileged" : "baseline";
    const since = first.severity ? " from Kubernetes 1.34 on" : "";
    return {
      path,
      found: first.found,
      expected: `${(second ?? first).expected}, as the Pod Security Standard ${level} requires${since}`,
      remedy: `remove it, or set namespace.podSecurity=${sufficient}`,
      ...(first.severity && { severity: first.severity }),
    };
  });
}

/** Finds `capabilities` that lack `drop: [ALL]` in a restricted namespace where the platform does not add it. */
export function findCapabilitiesWithoutDrop(
  app: string,
  additions: PodAdditions,
  namespace: ContainerNamespace,
): RuleFinding[] {
  if (namespace.podSecurity !== "restricted" || keepsDropAll(namespace)) return [];
  return listAddedContainers(additions).flatMap(([above, { securityContext: { capabilities } = {} }]) =>
    isJsonObject(capabilities) && !("drop" in capabilities)
      ? {
          path: additionPath(app, [...above, "securityContext", "capabilities"]),
          found: "capabilities without drop",
          expected: "drop: [ALL], as the Pod Security Standard restricted requires",
          remedy: "add drop: [ALL], or set namespace.podSecurity=baseline if the existing namespace enforces less",
        }
      : [],
  );
}
