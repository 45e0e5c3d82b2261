/** The requests of the cluster check, against an API server on loopback that gives unusual answers. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { ClusterFactsLookup } from "../../../../stacks/clusterCheck/facts.ts";
import { readFactsOfCluster } from "../../../../stacks/clusterCheck/read/index.ts";
import { type CheckOptions, check, PRODUCTION } from "./support.ts";

interface ApiRequest {
  readonly method: string;
  readonly url: string;
  readonly body: string;
  readonly accept: string | undefined;
}
type Answer = readonly [status: number, body: unknown];
type Responder = (request: ApiRequest) => Answer | undefined | Promise<Answer | undefined>;

const DEFAULT_CLASS = {
  metadata: { name: "standard", annotations: { "storageclass.kubernetes.io/is-default-class": "true" } },
  provisioner: "disk",
};
const DENIAL: Answer = [400, { message: 'admission webhook "policy" denied the request: no' }];
const isReview = ({ url }: ApiRequest): boolean => url.includes("accessreviews");

/** Answers as a cluster that allows and admits everything. */
function usualAnswer(request: ApiRequest): Answer {
  const { method, url, body } = request;
  if (isReview(request)) return [201, { status: { allowed: true } }];
  if (method === "POST") return [201, JSON.parse(body)];
  if (url.includes("openshift")) return [404, { kind: "Status" }];
  if (url.includes("cert-manager")) return [200, { resources: [{ kind: "Certificate" }, { kind: "Issuer" }] }];
  return [200, { items: url.includes("storageclasses") ? [DEFAULT_CLASS] : [] }];
}

describe("the cluster check's API client", function () {
  this.timeout(60_000);
  let server: Server;
  let requests: ApiRequest[];
  afterEach(() => {
    server.close().closeAllConnections();
  });

  async function checkAgainst(
    respond: Responder,
    input: SettingsInput = PRODUCTION,
    { timeLimitMs, ...options }: CheckOptions & { readonly timeLimitMs?: number } = {},
  ): Promise<string> {
    requests = [];
    server = createServer((incoming, response) => {
      void text(incoming).then(async (body) => {
        const request = {
          method: incoming.method ?? "",
          url: incoming.url ?? "",
          body,
          accept: incoming.headers.accept,
        };
        requests.push(request);
        const [status, answer] = (await respond(request)) ?? usualAnswer(request);
        response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(answer));
      });
    }).listen(0, "127.0.0.1");
    await once(server, "listening");
    const address = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const kubeconfig = JSON.stringify({
      apiVersion: "v1",
      kind: "Config",
      clusters: [{ name: "test", cluster: { server: address, "insecure-skip-tls-verify": true } }],
      users: [{ name: "test", user: {} }],
      contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
      "current-context": "test",
    });
    const readFacts: ClusterFactsLookup = (settings, needs) =>
      readFactsOfCluster({ ...settings, kubernetes: { kubeconfig, context: null } }, needs, timeLimitMs);
    return check(input, {}, { readFacts, ...options });
  }

  it("checks that a listener's Secret exists without reading its content, and only warns without permission", async () => {
    const apps = { type: "internal", port: 9095, certificate: { secret: "corp-tls" } } as const;
    const isSecret = ({ url }: ApiRequest): boolean => url.includes("/secrets");
    const checkWith = (answer: Answer) => {
      if (requests.length > 0) server.close().closeAllConnections();
      return checkAgainst((request) => (isSecret(request) ? answer : undefined), {
        ...PRODUCTION,
        listeners: { additional: { apps } },
      });
    };
    requests = [];
    assert.equal(await checkWith([200, { kind: "Table", rows: [] }]), "");
    assert.deepEqual(
      requests.filter(isSecret).map(({ url, accept }) => [url, accept]),
      [
        [
          "/api/v1/namespaces/kafka/secrets/corp-tls?includeObject=None",
          "application/json;as=Table;g=meta.k8s.io;v=v1",
        ],
      ],
    );
    assert.match(await checkWith([404, { kind: "Status" }]), /^error .*listener-secret-missing/);
    assert.match(
      await checkWith([403, { message: "cannot get resource" }]),
      /^warning .*Secrets of listeners \(no permission\)/,
    );
  });

  it("checks that the Secrets and ConfigMaps of pods exist, and only warns without permission", async () => {
    const envFrom = [{ secretRef: { name: "agent" } }, { configMapRef: { name: "flags" } }];
    const checkWith = (answer: Answer) => {
      if (requests.length > 0) server.close().closeAllConnections();
      return checkAgainst(({ url }) => (/secrets\/agent\?|configmaps\/flags$/.test(url) ? answer : undefined), {
        ...PRODUCTION,
        additions: { kafka: { envFrom } },
      });
    };
    requests = [];
    assert.doesNotMatch(await checkWith([200, {}]), /pod-reference-missing|of pods/);
    assert.match(await checkWith([404, { kind: "Status" }]), /create secret generic agent .*create configmap flags /s);
    assert.match(
      await checkWith([403, { message: "cannot get resource" }]),
      /ConfigMaps of pods \(no permission\), Secrets of pods \(no permission\)/,
    );
  });

  it("sends no writes except dry runs and access reviews", async () => {
    const isNamespace = ({ url }: ApiRequest): boolean => url === "/api/v1/namespaces/kafka";
    assert.equal(await checkAgainst((request) => (isNamespace(request) ? [404, { kind: "Status" }] : undefined)), "");
    const writes = requests.filter((request) => request.method !== "GET" && !isReview(request)).map(({ url }) => url);
    assert.ok(writes.includes("/api/v1/namespaces?dryRun=All"));
    assert.deepEqual(
      writes.filter((url) => !url.endsWith("?dryRun=All")),
      [],
    );
  });

  it("stops at the time limit if the API server is slow", async () => {
    const slow: Responder = async ({ body }) => {
      await sleep(200);
      return body.includes('"verb":"*"') ? [201, { status: { allowed: false } }] : undefined;
    };
    assert.match(await checkAgainst(slow, PRODUCTION, { timeLimitMs: 300 }), /^warning .*permissions \(.*too slow/);
  });

  it("does not treat an authorizer's failure as a denial", async () => {
    const failure: Answer = [201, { status: { allowed: false, evaluationError: "webhook is down" } }];
    const problems = await checkAgainst((request) => (isReview(request) ? failure : undefined), PRODUCTION, {
      isPreview: false,
    });
    assert.match(problems, /^warning \[cluster-check-skipped\].*permissions \(webhook is down\).*$/);
  });

  it("continues if the API server does not support access reviews", async () => {
    const problems = await checkAgainst((request) => (isReview(request) ? [405, { message: "no" }] : undefined), {
      kafka: { storage: { class: "missing" } },
    });
    assert.match(problems, /^error \[storage-class-missing\].*\nwarning \[cluster-check-skipped\].*permissions/);
  });

  it("does not treat a proxy's error page as an admission rejection", async () => {
    const problems = await checkAgainst(({ url }) => (url.includes("dryRun") ? [400, "Bad Request"] : undefined));
    assert.match(problems, /^warning \[cluster-check-skipped\].*admission of pods.*$/);
  });

  it("distinguishes a rejected workload from a rejected pod", async () => {
    const problems = await checkAgainst(({ url }) => (/\/(?:pods|jobs)\?dryRun/.test(url) ? DENIAL : undefined));
    assert.match(problems, /^warning .*a rejection of StatefulSet /m);
    assert.match(problems, /^error .*a rejection of Job /m);
  });

  it("only warns about a rejected change if the dry run of the deployed workload is inconclusive", async () => {
    const respond: Responder = ({ url, body }) => {
      if (!url.includes("statefulsets?dryRun")) return undefined;
      return body.includes("-Xmx512m") ? DENIAL : [400, { message: "failed calling webhook" }];
    };
    const problems = await checkAgainst(respond, { ...PRODUCTION, kafka: { heap: "512m" } }, { before: PRODUCTION });
    assert.match(problems, /^warning \[cluster-check-skipped\].*$/);
  });

  it("skips the dry run for the pod of a suspended CronJob", async () => {
    const backup = { enabled: true, endpoint: "https://s3.example.com", bucket: "kafka", secret: "backup" };
    await checkAgainst(() => undefined, { ...PRODUCTION, backup });
    const sent = (plural: string): string[] =>
      requests.filter(({ url }) => url.includes(`/${plural}?dryRun`)).map(({ body }) => body);
    const suspended = sent("cronjobs").find((body) => body.includes('"suspend":true')) ?? "";
    const { name } = (JSON.parse(suspended) as { metadata: { name: string } }).metadata;
    assert.ok(!sent("pods").some((body) => body.includes(`"generateName":"${name}-"`)));
  });

  it("finds a volume of another class that is reserved for a claim, and a volume with the beta class annotation", async () => {
    const items = [
      { spec: { storageClassName: "other", claimRef: { namespace: "kafka", name: "data-kafka-0" } } },
      { spec: { storageClassName: "static" } },
      { metadata: { annotations: { "volume.beta.kubernetes.io/storage-class": "static" } }, spec: {} },
    ];
    const problems = await checkAgainst(
      ({ url }) => (url.endsWith("/persistentvolumes") ? [200, { items }] : undefined),
      { controllers: { mode: "combined" }, kafka: { replicas: 3, storage: { class: "static" } } },
    );
    assert.equal(problems, "");
  });
});
