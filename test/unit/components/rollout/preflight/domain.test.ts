/** Tests the check that a stack's addresses match the domain of the Kubernetes cluster in which the agent runs. */
import assert from "node:assert/strict";
import { findClusterDomainMismatch } from "../../../../../components/rollout/job/preflight/domain.ts";

const SERVICE = "kafka-headless.kafka.svc.cluster.local";
const resolver = (search: string) => `search ${search}\nnameserver 10.96.0.10\noptions ndots:5\n`;
const CASES: readonly (readonly [what: string, service: string, resolver: string, refused: RegExp | null])[] = [
  ["the cluster's own domain", SERVICE, resolver("kafka.svc.cluster.local svc.cluster.local cluster.local"), null],
  [
    "another domain, and suggests the cluster's domain rather than the Kubernetes node's",
    SERVICE,
    resolver("kafka.svc.corp.example svc.corp.example corp.example eu.internal"),
    /^kafka-headless\.kafka\.svc\.cluster\.local .*set namespace\.clusterDomain=corp\.example$/,
  ],
  [
    "a longer domain that ends with the cluster's domain",
    "a.b.svc.other.cluster.local",
    resolver("svc.cluster.local"),
    /other/,
  ],
  ["any domain if the pod does not use the cluster's DNS", SERVICE, resolver("eu.internal"), null],
  ["any domain if resolv.conf is empty", SERVICE, "", null],
  ["a host name that does not belong to a Service", "localhost", resolver("svc.corp.example"), null],
];

describe("the preflight's check of the cluster's DNS domain", () => {
  for (const [what, service, text, refused] of CASES) {
    it(`R-PRG-17 ${refused ? "refuses" : "accepts"} ${what}`, () => {
      const why = findClusterDomainMismatch(service, text);
      if (refused) assert.match(why ?? "", refused);
      else assert.equal(why, undefined);
    });
  }
});
