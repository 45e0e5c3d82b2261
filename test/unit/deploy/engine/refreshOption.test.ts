/** Tests when the engine refreshes, and that the cluster is checked before a refresh can save the state. */
import assert from "node:assert/strict";
import { RefusedByRuleError } from "../../../../deploy/engine/errors.ts";
import { destroy, preview, type UpOptions, up } from "../../../../deploy/engine/operations.ts";
import { planWith } from "../../../support/plans.ts";
import { type LibraryProject, openLibraryProject, PROJECT_FILE } from "../../../support/releasedForms/library.ts";

/** The cluster does not have this StatefulSet, as with a wrong context. */
const BROKERS = {
  urn: "urn:pulumi:shop::kafka-platform::kafka:index:KafkaBrokers$kubernetes:apps/v1:StatefulSet::brokers-nodes",
  outputs: { metadata: { namespace: "kafka", name: "kafka", uid: "in-another-cluster" } },
};

describe("the refresh before an operation", () => {
  let project: LibraryProject;
  beforeEach(async () => {
    project = await openLibraryProject();
  });
  afterEach(() => {
    project.close();
  });
  const commands = (): string[] => project.runs.map(({ verb, refreshFlags }) => [verb, ...refreshFlags].join(" "));
  const withVariables = (env: Record<string, string>): UpOptions => ({
    ...project.options,
    env: { ...project.options.env, ...env },
  });
  const refreshAlways = (): UpOptions => {
    project.write("Pulumi.yaml", `${PROJECT_FILE}options: { refresh: always }\n`);
    return project.options;
  };

  it("is switched off explicitly by default", async () => {
    await up("shop", project.options);
    await destroy("shop", project.options);
    assert.deepEqual(commands(), ["preview --refresh=false", "up --refresh=false", "destroy --refresh=false"]);
  });

  const CONFIGURED: Readonly<Record<string, () => UpOptions>> = {
    "options.refresh": refreshAlways,
    PULUMI_OPTION_REFRESH: () => withVariables({ PULUMI_OPTION_REFRESH: "true" }),
  };
  for (const [source, configure] of Object.entries(CONFIGURED)) {
    it(`runs if ${source} asks for it`, async () => {
      await up("shop", configure());
      assert.deepEqual(commands(), ["preview --refresh", "up --refresh"]);
    });

    it(`does not run in a cluster without the stack if only ${source} asks for it`, async () => {
      project.useEngine({ storedContext: null, storedResources: [BROKERS] });
      const isGuarded = (error: unknown) =>
        error instanceof RefusedByRuleError && error.problems[0]?.rule === "stack-not-in-cluster";
      await assert.rejects(preview("shop", configure()), isGuarded);
      await assert.rejects(up("shop", { ...configure(), dataLoss: "allow" }), isGuarded);
      assert.deepEqual(commands(), []);
      await up("shop", { ...configure(), dataLoss: "allow", refresh: true });
      assert.deepEqual(commands(), ["up --refresh"]);
    });
  }

  it("does not run if the caller or the variable overrides the project", async () => {
    await preview("shop", { ...refreshAlways(), refresh: false });
    await preview("shop", withVariables({ PULUMI_OPTION_REFRESH: "false" }));
    assert.deepEqual(commands(), ["preview --refresh=false", "preview --refresh=false"]);
  });

  it("is not left to Pulumi's variables, because no option reaches the engine that way", async () => {
    const passed = {
      PULUMI_OPTION_REFRESH: "true",
      PULUMI_CONTINUE_ON_ERROR: "true",
      PULUMI_CONFIG_PASSPHRASE: "kept",
    };
    process.env["PULUMI_OPTION_TARGET"] = "urn";
    await preview("shop", withVariables(passed)).finally(() => delete process.env["PULUMI_OPTION_TARGET"]);
    const { env } = project.runs[0] ?? assert.fail();
    assert.deepEqual(
      ["PULUMI_OPTION_TARGET", ...Object.keys(passed)].filter((name) => env[name] !== undefined),
      ["PULUMI_CONFIG_PASSPHRASE"],
    );
  });

  describe("if the cluster lacks an object", () => {
    const plans = () => [planWith({ missingObjects: [{ kind: "Service", name: "kafka", namespace: "kafka" }] })];

    it("runs in a second preview, and in the deployment of that plan", async () => {
      project.useEngine({ plans });
      const plan = await preview("shop", project.options);
      await up("shop", { ...project.options, plan, dataLoss: "allow" });
      assert.deepEqual(commands(), ["preview --refresh=false", "preview --refresh", "up --refresh"]);
    });

    it("also runs if the first preview has failed on that object", async () => {
      const afterPreview = (): void => {
        if (project.runs.length === 1) throw new Error('error: services "kafka" not found');
      };
      project.useEngine({ plans, afterPreview });
      await preview("shop", project.options);
      assert.deepEqual(commands(), ["preview --refresh=false", "preview --refresh"]);
    });

    it("does not run if the caller has switched it off", async () => {
      project.useEngine({ plans });
      await up("shop", { ...project.options, refresh: false });
      assert.deepEqual(commands(), ["preview --refresh=false", "up --refresh=false"]);
    });
  });
});
