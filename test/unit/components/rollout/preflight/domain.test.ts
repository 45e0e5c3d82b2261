/** Tests the check that a stack's addresses match the domain of the Kubernetes cluster in which the agent runs. */
import assert from "node:assert/strict";
import { findClusterDomainMismatch } from "../../../../../components/rollout/job/preflight/domain.ts";

const SERVICE = "kafka-headless.kafka.svc.cluster.local";
const resolver = (search: string) => `search ${search}\nnameserver 10.96.0.10\noptions ndots:5\n`;
const CASES: readonly (readonly [what: string, service: string, resolver: string, refused: RegExp | null])[] = [
  ["the cluster's own", SERVICE, resolver("kafka.svc.cluster.local svc.cluster.local cluster.local"), null],
  [
    "another domain, with that of the machine behind it",
    SERVICE,
    resolver("kafka.svc.corp.example svc.corp.example corp.example eu.internal"),
    /^kafka-headless\.kafka\.svc\.cluster\.local .*set namespace\.clusterDomain=corp\.example$/,
  ],
  ["a longer domain that ends as the cluster's", "a.b.svc.other.cluster.local", resolver("svc.cluster.local"), /other/],
  ["a pod without the cluster's name server", SERVICE, resolver("eu.internal"), null],
  ["no resolver at all", SERVICE, "", null],
  ["a name that is no Service's", "localhost", resolver("svc.corp.example"), null],
];

describe("the preflight's check of the cluster's DNS domain", () => {
  for (const [what, service, text, refused] of CASES) {
    it(`R-PRG-17 ${what}: ${refused ? "refused, with the setting that mends it" : "goes on"}`, () => {
      const why = findClusterDomainMismatch(service, text);
      if (refused) assert.match(why ?? "", refused);
      else assert.equal(why, undefined);
    });
  }
});
