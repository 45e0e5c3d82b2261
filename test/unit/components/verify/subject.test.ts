/** Tests which changes of the settings make the verify Job run again. */
import assert from "node:assert/strict";
import { verifyJobExpectations } from "../../../../components/verify/expectations.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const subjectOf = (input: object) => verifyJobExpectations(uncheckedSettings({ preset: "none", ...input })).subject;
const NODE_PORTS = { enabled: true, type: "nodePort", hostTemplate: "localhost", nodePorts: { first: 30_000 } };

describe("the verify Job", () => {
  it("runs again when the brokers gain or lose the external listener", () => {
    assert.notDeepEqual(subjectOf({ externalAccess: NODE_PORTS }), subjectOf({}));
  });

  it("does not delay a failover, which closes and opens the external listener", () => {
    const closed = { ...NODE_PORTS, closed: true };
    assert.deepEqual(subjectOf({ externalAccess: closed }), subjectOf({ externalAccess: NODE_PORTS }));
  });
});
