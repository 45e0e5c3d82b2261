import assert from "node:assert/strict";
import { describeRecoveryStep, planRecoverySteps } from "../../../../cli/backup/recoverySteps.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const SERVER = { enabled: true, endpoint: "http://s3.storage:7070", bucket: "ours", secret: "backup-keys" };
const OIDC = "arn:aws:iam::123456789012:oidc-provider/oidc.eks.eu-central-1.amazonaws.com/id/ABC";
const stepsOf = (input: SettingsInput) =>
  planRecoverySteps(
    loadTestSettings({ preset: "none", topics: { items: { orders: {}, clicks: {} } }, ...input }).settings,
  ).map(describeRecoveryStep);
const METADATA = "restore topics, ACLs, quotas, committed offsets and schemas";

describe("R-BKP-05 the steps of a recovery", () => {
  it("restore the records of each archived topic after the metadata", () => {
    assert.deepEqual(stepsOf({ backup: { ...SERVER, topics: ["orders", "clicks"] } }), [
      ...["up", METADATA],
      ...["restore records of orders", "restore records of clicks"],
    ]);
  });
  it("start Connect last, after the metadata is restored", () => {
    const connect = { enabled: true };
    assert.deepEqual(stepsOf({ backup: SERVER, connect }), ["up without connect", METADATA, "up"]);
  });
  it("start Schema Registry immediately with EKS Pod Identity, because its IAM role already exists", () => {
    const backup = { enabled: true, region: "eu-central-1", bucket: "ours", podIdentity: true };
    assert.deepEqual(stepsOf({ backup, schemaRegistry: { enabled: true } }), ["up", METADATA]);
  });
  it("leave out Schema Registry until the IAM role that reads its schemas exists", () => {
    const [connect, schemaRegistry] = [{ enabled: true }, { enabled: true }];
    const backup = { enabled: true, region: "eu-central-1", oidcProvider: OIDC };
    assert.deepEqual(stepsOf({ backup, connect, schemaRegistry }), [
      ...["up without schemaRegistry, connect", "up without connect"],
      ...[METADATA, "up"],
    ]);
  });
});
