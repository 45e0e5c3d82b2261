/** Checks that the Secrets and ConfigMaps which the stack file specifies for its pods exist. */
import { referenceKey } from "../suppliedObjects.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

const CREATE_COMMAND = { Secret: "create secret generic", ConfigMap: "create configmap" };

export function suppliedObjectProblems({ settings, needs, facts }: ClusterRuleInput): ClusterProblem[] {
  const namespace = settings.namespace.name;
  // The object cannot exist before its namespace does, so an error would rule out the first deployment.
  const isNewNamespace = facts.namespaceExists?.[namespace] === false;
  return needs.suppliedObjects
    .filter((object) => facts.suppliedObjectExists?.[referenceKey(object)] === false)
    .map(({ kind, name, path, workload }) => {
      const command = `\`kubectl -n ${namespace} ${CREATE_COMMAND[kind]} ${name} --from-file=<key>=<file>\``;
      return {
        rule: "pod-reference-missing",
        severity: isNewNamespace ? "warning" : "error",
        message: `The pods of ${workload} cannot start, because namespace ${namespace} has no ${kind} ${name}.`,
        path,
        found: `"${name}"`,
        expected: `the name of an existing ${kind}`,
        remedy: isNewNamespace
          ? `run ${command} as soon as the namespace exists, because the deployment waits until then`
          : `run ${command}, or correct the name`,
      };
    });
}
