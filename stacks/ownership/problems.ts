/** The refusal that both the program and the deploy library report for another stack's cluster. */
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import type { Footprint } from "./footprint.ts";

export const CONTEXT_PATH = "kubernetes.context";

export const describeOwnKafka = ({ clusterIds: [id], namespace }: Footprint): string =>
  `this stack's Kafka${id === undefined ? "" : ` (cluster id ${id})`}${namespace === undefined ? "" : ` in namespace ${namespace}`}`;

export const wrongClusterError = (footprint: Footprint, evidence: string, remedy: string): SettingsProblem => ({
  rule: "wrong-cluster",
  severity: "error",
  message: "The selected Kubernetes cluster contains another Kafka in this stack's place.",
  path: CONTEXT_PATH,
  found: evidence,
  expected: describeOwnKafka(footprint),
  remedy,
});
