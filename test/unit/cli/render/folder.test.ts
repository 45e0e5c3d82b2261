import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { writeManifests } from "../../../../cli/render/folder.ts";
import { renderStackManifests } from "../../../../cli/render/objects.ts";
import { createTestCa } from "../../../support/security/certificates.ts";
import { certificateStack } from "../../../support/settings/certificateUsers.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

describe("the kustomization of a stack with client certificates", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "rendered-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("asks for the clients' CAs in their trust store, and not for the nodes' CA", async () => {
    const rotating = { certificates: { clients: { authority: { generation: 2, rotation: "trust" } } } } as const;
    const settings = uncheckedSettings(certificateStack(createTestCa("company").cert, {}, rotating));
    writeManifests(folder, await renderStackManifests(settings), "Title");
    const lines = readFileSync(join(folder, "kustomization.yaml"), "utf8").split("\n");
    const explanations = lines.filter((_, index) => lines[index + 1]?.includes("kafka-clients-trust-2-1.yaml"));
    assert.deepEqual(explanations, [
      "# Its ca.crt must be the ca.crt of Secret kafka-clients-ca-2-anchor, followed by that of Secret kafka-clients-ca-anchor:",
    ]);
  });
});
