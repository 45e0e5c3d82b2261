/** Checks that the Secrets with the listeners' certificates exist, because a new broker pod cannot serve them otherwise. */
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

export function listenerSecretProblems({ settings, needs, facts }: ClusterRuleInput): ClusterProblem[] {
  const namespace = settings.namespace.name;
  // The Secret cannot exist before its namespace does, so an error would rule out the first deployment.
  const isNewNamespace = facts.namespaceExists?.[namespace] === false;
  return needs.listenerSecrets
    .filter(({ name }) => facts.secretExists?.[name] === false)
    .map(({ name, path }) => {
      const command = `\`kubectl -n ${namespace} create secret tls ${name} --cert=<chain file> --key=<key file>\``;
      return {
        rule: "listener-secret-missing",
        severity: isNewNamespace ? "warning" : "error",
        path,
        found: `"${name}", and namespace ${namespace} has no such Secret`,
        expected: "an existing Secret with tls.crt and tls.key",
        remedy: isNewNamespace
          ? `run ${command} as soon as the namespace exists, because the listener's clients cannot connect until then`
          : `run ${command}, or correct the name`,
      };
    });
}
