/** The bucket and the role of backups by the real AWS provider. There is no test where a machine lacks it (test/support/terraform.ts). */
import assert from "node:assert/strict";
import { platform } from "../../stacks/platform.ts";
import { providers } from "../../stacks/provider.ts";
import { record } from "../support/record.ts";
import { load } from "../support/settings.ts";
import { PROGRAMS } from "../support/stacks.ts";
import { type Aws, canApplyToAws, startAws } from "../support/terraform.ts";

const OIDC = "arn:aws:iam::123456789012:oidc-provider/oidc.eks.eu-central-1.amazonaws.com/id/ABC";

if (canApplyToAws) {
  describe("bucket and role of backups on AWS", function () {
    this.timeout(600_000);
    let aws: Aws;

    before(async () => {
      aws = await startAws();
    });
    after(() => aws.stop());

    it("R-BKP-03 are taken by the AWS provider, which makes the bucket private, encrypted and versioned", async () => {
      const { settings } = load({ backup: { enabled: true, region: "eu-central-1", oidcProvider: OIDC } });
      const { resources } = await record(() => platform(settings, providers(settings), PROGRAMS));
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
