/**
 * Creates the bucket and the role for backups with the real AWS provider. The tests are defined only if that provider
 * is installed (see test/support/engine/terraform.ts).
 */
import assert from "node:assert/strict";
import { registerPlatform } from "../../stacks/platform.ts";
import { createProviders } from "../../stacks/provider.ts";
import { canApplyToAws, type MockAws, startMockAws } from "../support/engine/terraform.ts";
import { recordProgram } from "../support/mocks/record.ts";
import { STUB_PROGRAMS } from "../support/mocks/stacks.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const OIDC = "arn:aws:iam::123456789012:oidc-provider/oidc.eks.eu-central-1.amazonaws.com/id/ABC";

if (canApplyToAws) {
  describe("the bucket and the IAM role for backups on AWS", function () {
    this.timeout(600_000);
    let aws: MockAws;

    before(async () => {
      aws = await startMockAws();
    });
    after(() => aws.stop());

    it("R-BKP-03 are accepted by the AWS provider, which makes the bucket private, encrypted and versioned", async () => {
      const { settings } = loadTestSettings({ backup: { enabled: true, region: "eu-central-1", oidcProvider: OIDC } });
      const { resources } = await recordProgram(() =>
        registerPlatform(settings, createProviders(settings), STUB_PROGRAMS),
      );
      const inAws = resources.filter(({ type }) => type.startsWith("aws:"));
      assert.ok(inAws.length > 0);
      await aws.apply(inAws);
      const bucket = String(inAws.find(({ type }) => type.endsWith(":Bucket"))?.inputs["bucket"]);
      assert.match(await aws.ask(`/${bucket}?versioning`), /<Status>Enabled</);
      assert.match(await aws.ask(`/${bucket}?encryption`), /<SSEAlgorithm>AES256</);
      assert.match(await aws.ask(`/${bucket}?lifecycle`), /<NoncurrentDays>30</);
      assert.match(await aws.ask(`/${bucket}?publicAccessBlock`), /<RestrictPublicBuckets>true</i);
    });
  });
}
