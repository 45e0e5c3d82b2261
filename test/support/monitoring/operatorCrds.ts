/** Installs the CRDs that the program needs from Prometheus Operator's Go module, without the operator itself. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { cacheFolder } from "../../../local/cache.ts";
import { findKubectl } from "../../../local/embedded.ts";
import { embeddedClusterPaths } from "../../../local/layout.ts";
import { EMBEDDED_VERSIONS } from "../../../local/versions.ts";

const MODULE = `github.com/prometheus-operator/prometheus-operator@v${EMBEDDED_VERSIONS.prometheusOperator}`;
const KINDS = ["servicemonitors", "podmonitors", "prometheusrules"];

/** The kinds that the operator itself looks for. */
export const PROMETHEUS_OPERATOR_KINDS = [
  ...KINDS,
  "alertmanagers",
  "alertmanagerconfigs",
  "probes",
  "prometheusagents",
  "prometheuses",
  "scrapeconfigs",
  "thanosrulers",
];

/** Installs the CRDs, and returns a function that deletes those that did not exist before. */
export function installOperatorCrds(kinds: readonly string[] = KINDS): () => void {
  const cache = cacheFolder();
  const run = (...args: string[]) =>
    execFileSync(findKubectl(cache), ["--kubeconfig", embeddedClusterPaths(cache).kubeconfig, ...args], {
      encoding: "utf8",
    });
  const names = kinds.map((kind) => `customresourcedefinition.apiextensions.k8s.io/${kind}.monitoring.coreos.com`);
  const found = run("get", "customresourcedefinitions", "-o", "name").split("\n");
  const missing = names.filter((name) => !found.includes(name));
  if (missing.length === 0) return () => undefined;

  const answer = execFileSync("go", ["mod", "download", "-json", MODULE], { encoding: "utf8" });
  const { Dir: folder } = JSON.parse(answer) as { Dir: string };
  const files = kinds.map((kind) =>
    join(folder, "example/prometheus-operator-crd", `monitoring.coreos.com_${kind}.yaml`),
  );
  run("apply", "--server-side", ...files.flatMap((file) => ["-f", file]));
  run("wait", "--for=condition=Established", "--timeout=60s", ...names);
  return () => {
    run("delete", ...missing);
  };
}
