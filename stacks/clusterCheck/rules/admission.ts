/**
 * Judges the dry runs of workloads and pods. A dry run differs from the real request in ways that can cause a refusal,
 * so a refusal stops the deployment only if the real pod would meet it too.
 */
import { isDeepStrictEqual } from "node:util";
import type { V1Container } from "@kubernetes/client-node";
import type { Settings } from "../../../components/settings.ts";
import { AUTOPILOT_ANTI_AFFINITY_CPU } from "../../../components/shared/pod.ts";
import type { ApiJson } from "../../../components/shared/runtime/apiObjects.ts";
import { getAtPath } from "../../../components/shared/settings/path.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import type { DryRunFacts } from "../facts.ts";
import { parseAmount } from "../quantities.ts";
import { type RefusalCause, refusalCause, shortenMessage } from "../refusals.ts";
import { type Workload, workloadTitle } from "../workloads.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

/** The causes that depend on the namespace, about which a dry run in another namespace says nothing. */
const NAMESPACE_CAUSES: readonly RefusalCause[] = ["scc", "podSecurity", "quotaExceeded", "limits"];
/** The wording of admission webhooks and of ValidatingAdmissionPolicies. */
const POLICY_DENIAL = /denied (?:the )?request/;

/** This is only a warning, because a custom constraint may admit the pods. */
const FIXED_USER_WARNING: ClusterProblem = {
  rule: "admission-refused",
  severity: "warning",
  path: "namespace.podUser",
  found: "a fixed user id on OpenShift, and a ServiceAccount that may not use the constraint nonroot-v2",
  expected: "pods that the constraint restricted-v2 admits",
  remedy: "unless you have granted a custom constraint, set namespace.podUser=assigned",
};

interface Refusal {
  readonly dryRun: DryRunFacts;
  readonly cause: RefusalCause;
  readonly message: string;
}

export function admissionProblems(input: ClusterRuleInput): ClusterProblem[] {
  const { dryRuns = [], namespaceRefusal, lacksFixedUserScc } = input.facts.admission ?? {};
  const findings = dryRuns
    .flatMap((dryRun) => dryRun.refusals.map((message) => ({ dryRun, cause: refusalCause(message), message })))
    .filter((refusal) => isRelevant(refusal, input))
    .map((refusal) => ({ ...refusal, doubt: findDoubt(refusal, input), ...findRemedy(refusal, input.settings) }));
  // One policy usually refuses many workloads, so each known cause and each distinct message is reported once.
  const groups = Map.groupBy(findings, ({ cause, message, doubt, remedy }) =>
    [cause === "other" ? shortenMessage(message) : cause, doubt, remedy].join(),
  );
  const refusals = [...groups.values()].flatMap((group) =>
    group.slice(0, 1).map(({ cause, message, doubt, path, remedy }): ClusterProblem => {
      const titles = [...new Set(group.map(({ dryRun }) => workloadTitle(dryRun.workload)))];
      return {
        rule: cause === "missingPriorityClass" ? "priority-class-missing" : "admission-refused",
        severity: doubt === undefined ? "error" : "warning",
        path,
        found: `a rejection of ${summarizeList(titles)}: "${shortenMessage(message)}"`,
        expected: "pods that the cluster admits",
        remedy: doubt === undefined ? remedy : `${doubt}; otherwise ${remedy}`,
        isFinal: cause === "antiAffinityCpu",
      };
    }),
  );
  const isSccUnreported = lacksFixedUserScc === true && !findings.some(({ cause }) => cause === "scc");
  return [
    ...namespaceRefusalProblems(namespaceRefusal),
    ...refusals,
    ...(isSccUnreported ? [FIXED_USER_WARNING] : []),
    ...injectedContainerProblems(input),
    ...changedResourceProblems(input),
  ];
}

/** Whether the deployment itself sets or changes this policy of the namespace, which the dry run could not see. */
const changesPolicy = (key: "podSecurity" | "quota" | "limitRange", { settings, before }: ClusterRuleInput): boolean =>
  !isDeepStrictEqual(settings.namespace[key], before?.namespace[key] ?? null);

function isRelevant({ cause, message, dryRun }: Refusal, input: ClusterRuleInput): boolean {
  if (input.facts.admission?.isElsewhere === true) {
    const isAboutDefaultNamespace = /\bdefault\b/i.test(message) && /namespace/i.test(message);
    if (NAMESPACE_CAUSES.includes(cause) || isAboutDefaultNamespace) return false;
  }
  if (cause === "podSecurity") return !(input.settings.namespace.create && changesPolicy("podSecurity", input));
  if (cause === "limits") return !changesPolicy("limitRange", input) && !changesPolicy("quota", input);
  // The pods of a running stack use its quota, and a restarted pod takes the place of the old one.
  if (cause === "quotaExceeded")
    return input.before === undefined && !changesPolicy("quota", input) && !changesPolicy("limitRange", input);
  return !(cause === "other" && dryRun.usedDefaultAccount === true && /\bservice ?account(?:name)?s?\b/i.test(message));
}

/** Returns the reason why the real pod may be admitted in spite of the refusal, if there is one. */
function findDoubt({ cause, message, dryRun }: Refusal, { facts }: ClusterRuleInput): string | undefined {
  if (dryRun.earlierRefusals?.some((earlier) => refusalCause(earlier) === cause))
    return "pods that are deployed already are refused too, so ignore this if the policy does not apply to the real pods";
  if (cause === "scc" && dryRun.mayHaveOwnScc === true)
    return "ignore this if the pods' ServiceAccounts have been granted a suitable constraint";
  if (cause === "quotaExceeded" && /used: .*=(?!0\b)[^,]+.*, limited: /.test(message))
    return "ignore this if the stack's own pods use the quota";
  if (cause === "other" && facts.admission?.isElsewhere === true)
    return "the dry run used the namespace default, so ignore this if the policy will not apply to the new namespace";
  // A policy can look at who creates a pod, at its owner, or at the labels that its controller adds.
  if (cause === "other" && dryRun.isWorkloadAdmitted === true && POLICY_DENIAL.test(message))
    return "only the pod was refused, so ignore this if the policy admits pods that a controller creates";
  return undefined;
}

function findRemedy(
  { cause, dryRun: { workload } }: Refusal,
  settings: Settings,
): Pick<ClusterProblem, "path" | "remedy"> {
  const { namespace, scheduling } = settings;
  if (cause === "scc" && namespace.podUser !== "assigned")
    return { path: "namespace.podUser", remedy: "set namespace.podUser=assigned" };
  if (cause === "antiAffinityCpu") return cpuRemedy(workload, settings);
  if (cause === "missingPriorityClass")
    return {
      path: "scheduling.priorityClass",
      remedy: `create the PriorityClass ${scheduling.priorityClass ?? ""}, or set scheduling.priorityClass=null`,
    };
  if (cause === "quotaExceeded" || cause === "limits")
    return {
      path: "namespace.name",
      remedy: `change the pods' resources or the limits that \`kubectl -n ${namespace.name} describe resourcequota,limitrange\` shows`,
    };
  return {
    path: "namespace.name",
    remedy: `change the stack file as the message asks (docs/additions.md shows how to add labels and annotations to pods), or ask an administrator to exempt namespace ${namespace.name} from the policy`,
  };
}

/** With `podDefaults: 2`, a small pod keeps its anti-affinity only if the anti-affinity is required. */
function cpuRemedy({ section, template }: Workload, settings: Settings): Pick<ClusterProblem, "path" | "remedy"> {
  const isRequired =
    template.spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution !== undefined;
  if (settings.podDefaults !== 2 && !isRequired) return { path: "podDefaults", remedy: "set podDefaults=2" };
  const path = `${getAtPath(settings, [section, "resources"]) === undefined ? "agent" : section}.resources.requests.cpu`;
  return { path, remedy: `set ${path}=${AUTOPILOT_ANTI_AFFINITY_CPU}, or more if the message asks for more` };
}

const namespaceRefusalProblems = (message: string | undefined): ClusterProblem[] =>
  message === undefined
    ? []
    : [
        {
          rule: "admission-refused",
          severity: "error",
          path: "namespace.create",
          found: `a rejection of the Namespace: "${shortenMessage(message)}"`,
          expected: "a namespace that the cluster admits",
          remedy: "create the namespace as the message asks, and set namespace.create=false",
        },
      ];

/**
 * A Job ends only when all its containers have exited. The Jobs already opt out of the common service meshes, and the
 * kubelet stops a native sidecar, which is an init container.
 */
function injectedContainerProblems({ facts, settings }: ClusterRuleInput): ClusterProblem[] {
  const { dryRuns = [], isElsewhere = false } = facts.admission ?? {};
  const injected = dryRuns
    .filter(({ workload }) => workload.kind === "Job" || workload.kind === "CronJob")
    .flatMap(({ workload, admitted = [] }) =>
      admitted
        .filter(({ name }) => !workload.template.spec.containers.some((container) => container.name === name))
        .map(({ name = "" }) => ({
          name,
          title: workloadTitle(workload),
          app: workload.template.metadata?.labels?.["app"] ?? "",
        })),
    );
  if (injected.length === 0) return [];
  const distinct = (key: "name" | "title" | "app"): string[] => [...new Set(injected.map((each) => each[key]))];
  return [
    {
      rule: "job-sidecar-injected",
      // The namespace default may have other policies than the new namespace.
      severity: isElsewhere ? "warning" : "error",
      path: "namespace.name",
      found: `the container ${summarizeList(distinct("name"))}, which the cluster adds to the pods of ${summarizeList(distinct("title"))}`,
      expected: "no added container, because a Job never finishes while one of its containers runs",
      remedy: `let the injector add a native sidecar instead, or exempt the pods in namespace ${settings.namespace.name} that match "app in (${distinct("app").join(",")})"`,
    },
  ];
}

function changedResourceProblems(input: ClusterRuleInput): ClusterProblem[] {
  const { dryRuns = [], isElsewhere = false } = input.facts.admission ?? {};
  const seesDefaults = !isElsewhere && !changesPolicy("limitRange", input);
  const changes = dryRuns.flatMap(({ workload, admitted = [] }) =>
    workload.template.spec.containers.flatMap((container) =>
      describeResourceChanges(
        container,
        admitted.find(({ name }) => name === container.name),
        seesDefaults,
      ).map((change) => `${change} (${workloadTitle(workload)}, container ${container.name})`),
    ),
  );
  if (changes.length === 0) return [];
  return [
    {
      rule: "admission-changes-resources",
      severity: "warning",
      path: "namespace.name",
      found: `changes that the cluster makes: ${summarizeList(changes, 4)}`,
      expected: "the resources of the stack file, on which heap sizes and the estimate of costs are based",
      remedy:
        "if these values do not suit you, set requests and limits that the cluster leaves alone, such as kafka.resources.limits.cpu",
    },
  ];
}

/** @param includesDefaults whether to report a limit that the cluster adds. A CPU limit throttles replication. */
function describeResourceChanges(
  sent: ApiJson<V1Container>,
  admitted: ApiJson<V1Container> | undefined,
  includesDefaults: boolean,
): string[] {
  return (["requests", "limits"] as const).flatMap((bound) =>
    ["cpu", "memory"].flatMap((resource) => {
      const [from, to] = [sent, admitted].map((container) => container?.resources?.[bound]?.[resource]);
      if (to === undefined || (from === undefined && !includesDefaults)) return [];
      // The API server rounds up to a thousandth.
      const isSame = from !== undefined && Math.abs(parseAmount(from) - parseAmount(to)) <= parseAmount(to) / 1000;
      return isSame ? [] : [`${bound}.${resource} from ${from ?? "none"} to ${to}`];
    }),
  );
}
