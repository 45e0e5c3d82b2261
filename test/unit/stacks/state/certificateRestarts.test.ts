import assert from "node:assert/strict";
import { certificateNamesBySet } from "../../../../components/clusterCertificates.ts";
import { renewalRestartSets } from "../../../../components/rollout/renewalSets.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { listServingBrokers } from "../../../../kafka/brokers/ids.ts";
import { objectKey } from "../../../../stacks/state/deployedObjects.ts";
import { formatCertificateRestarts } from "../../../../stacks/state/indirectRestarts/certificates.ts";
import type { PreviousUpdate } from "../../../../stacks/state/read.ts";
import { begun, deployed, settings } from "../../../support/settings/deployments.ts";

const stack = (replicas: number): SettingsInput => ({
  security: { mode: "scram-tls", betweenNodes: "tls" },
  kafka: { replicas },
});

describe("the later restarts for a Certificate that already has the new names", () => {
  it("are announced again after an interrupted deployment, but not after a finished deployment", () => {
    const next = settings(stack(4));
    const names = certificateNamesBySet(next, listServingBrokers(next, {}));
    const certificateNames = new Map(
      renewalRestartSets(next).map(({ name, certificate }) => [
        objectKey(next.namespace.name, certificate?.secret ?? ""),
        names[name] ?? [],
      ]),
    );
    const plan = (previous: PreviousUpdate): string =>
      formatCertificateRestarts(
        { ...previous, deployed: { certificateNames, serviceAnnotations: new Map(), roleRules: new Map() } },
        next,
      ).join("\n");
    assert.match(plan(begun(deployed(stack(3)), stack(4))), /restarts the pods of kafka,.*\n {2}added: kafka-3/);
    assert.equal(plan(deployed(stack(3), stack(4))), "");
  });
});
