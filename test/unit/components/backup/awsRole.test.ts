/** Tests how the backup before a change reports that it could not get AWS credentials. */
import assert from "node:assert/strict";
import { backUpBeforeChange } from "../../../../components/backup/job/metadata/beforeChange.ts";
import { loadS3Credentials } from "../../../../components/backup/job/metadata/credentials.ts";
import { JOB_PROBLEM_ANNOTATION } from "../../../../components/shared/jobs/problemAnnotation.ts";
import { createInClusterApiClient } from "../../../../components/shared/runtime/apiServer.ts";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";
import { startTlsApi, type TlsApi, type TlsApiResponse } from "../../../support/fakes/tlsApiServer.ts";

const cronJob = (...names: readonly string[]): TlsApiResponse => {
  const containers = [{ env: names.map((name) => ({ name, value: "" })) }];
  return { status: 200, body: { spec: { jobTemplate: { spec: { template: { spec: { containers } } } } } } };
};

describe("a backup before a change that gets no AWS credentials", () => {
  let api: TlsApi;
  let told: string[];
  let schedule: TlsApiResponse;
  let busy: number;
  before(async () => {
    api = await startTlsApi(({ method, body }) => {
      if ((busy -= 1) >= 0) return { status: 503, body: {} };
      if (method === "GET") return schedule;
      told.push(body);
      return { status: 200, body: {} };
    });
  });
  after(() => api.stop());
  beforeEach(() => {
    [told, busy] = [[], 0];
  });
  const run = async () => {
    const sink = { write: () => true };
    const login = async () => {
      await loadS3Credentials(undefined, "eu-central-1", {});
      return 0 as const;
    };
    for (const isThere of [true, false]) {
      const options = {
        discovery: "kafka",
        api: () => createInClusterApiClient(api.env, api.access),
        makesBucket: true,
        look: login,
        hasAddress: () => Promise.resolve(isThere),
      };
      assert.equal(await backUpBeforeChange(options, login, createReporter(false, { out: sink, err: sink })), 0);
    }
  };

  it("reports no problem during the deployment that creates the IAM role", async () => {
    schedule = { status: 404, body: {} };
    await run();
    schedule = cronJob("KAFKA_BROKERS", "BACKUP_KEYS");
    await run();
    assert.deepEqual(told, []);
  });

  it("reports the problem in later deployments, even if the API server is busy at first", async () => {
    schedule = cronJob("KAFKA_BROKERS");
    busy = 2;
    await run();
    assert.equal(told.length, 2);
    assert.match(told[0] ?? "", new RegExp(`${JOB_PROBLEM_ANNOTATION}.*check backup\\.oidcProvider`));
  });
});
