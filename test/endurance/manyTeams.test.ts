/**
 * Checks that 200 teams with 50 topics each get an answer within a minute, even while one team changes its request constantly. The
 * request server runs in the test's process, against a real broker and a real API server.
 */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  type AuthenticationV1TokenRequest,
  CoreV1Api,
  KubeConfig,
  RbacAuthorizationV1Api,
  type V1ClusterRoleBinding,
  type V1ConfigMap,
  type V1Namespace,
  type V1Secret,
  type V1ServiceAccount,
} from "@kubernetes/client-node";
import { createInClusterApiClient } from "../../components/shared/runtime/apiServer.ts";
import { createTeamObjectsClient } from "../../components/teams/job/objects.ts";
import { serveTeamRequests } from "../../components/teams/job/serve.ts";
import { catalogueConfigMapName } from "../../components/teams/request/catalogue.ts";
import { TEAM_REQUEST_DATA_KEY } from "../../components/teams/request/kubernetesObject.ts";
import { TEAM_REQUEST_LABEL, teamReplyConfigMapName } from "../../components/teams/request/serving.ts";
import { teamSecretName } from "../../kafka/access/secrets.ts";
import { forEachConcurrently } from "../../kafka/client/parallel.ts";
import { ensureEmbeddedCluster } from "../../local/index.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { singleBrokerPlatform, teamNames, teamRequestText } from "../support/fakes/manyTeams.ts";
import { ADMIN_CREDENTIALS, SecuredBroker } from "../support/processes/securedBroker.ts";

const TOPICS = 50;
const TEAMS = teamNames(200);
const [BUSY_TEAM = "", ...OTHER_TEAMS] = TEAMS;
const ANSWER_SECONDS = 60;
const NAMESPACE = "test-many-teams";
const namespaceOf = (name: string): string => `${NAMESPACE}-${name}`;
const PLATFORM = singleBrokerPlatform(TEAMS, NAMESPACE, namespaceOf);

describe(`${TEAMS.length} teams of ${TOPICS} topics`, function () {
  this.timeout(1_800_000);
  const credentialsFolder = mkdtempSync(join(tmpdir(), "many-teams-"));
  const stopped = new AbortController();
  let broker: SecuredBroker;
  let core: CoreV1Api;
  let rbac: RbacAuthorizationV1Api;
  let serving: Promise<void> | undefined;

  /** Creates the objects that the request server needs, which a deployment would normally create. */
  const prepare = async (): Promise<void> => {
    const named = (name: string): unknown => ({ metadata: { name } });
    await core.createNamespace({ body: named(NAMESPACE) as V1Namespace });
    await core.createNamespacedServiceAccount({ namespace: NAMESPACE, body: named("requests") as V1ServiceAccount });
    const binding: unknown = {
      metadata: { name: NAMESPACE },
      roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "ClusterRole", name: "admin" },
      subjects: [{ kind: "ServiceAccount", name: "requests", namespace: NAMESPACE }],
    };
    await rbac.createClusterRoleBinding({ body: binding as V1ClusterRoleBinding });
    await forEachConcurrently(TEAMS, 10, async (name) => {
      const namespace = namespaceOf(name);
      await core.createNamespace({ body: named(namespace) as V1Namespace });
      await core.createNamespacedConfigMap({ namespace, body: named(teamReplyConfigMapName("kafka")) as V1ConfigMap });
      await core.createNamespacedSecret({ namespace, body: named(teamSecretName("kafka")) as V1Secret });
      await core.createNamespacedConfigMap({
        namespace: NAMESPACE,
        body: named(catalogueConfigMapName("kafka", name)) as V1ConfigMap,
      });
    });
  };
  /** Returns an API client with the credentials that the request server's pod would have. */
  const createApiClient = async (kubeconfig: KubeConfig) => {
    const { server = "", caData = "" } = kubeconfig.getCurrentCluster() ?? {};
    const tokenRequest: unknown = { spec: { audiences: [], expirationSeconds: 7_200 } };
    const body = tokenRequest as AuthenticationV1TokenRequest;
    const issued = await core.createNamespacedServiceAccountToken({ name: "requests", namespace: NAMESPACE, body });
    const files = { namespace: NAMESPACE, "ca.crt": Buffer.from(caData, "base64"), token: issued.status?.token ?? "" };
    for (const [name, content] of Object.entries(files)) writeFileSync(join(credentialsFolder, name), content);
    const { hostname, port } = new URL(server);
    return createInClusterApiClient(
      { KUBERNETES_SERVICE_HOST: hostname, KUBERNETES_SERVICE_PORT: port },
      credentialsFolder,
    );
  };

  const submitRequest = async (name: string, topics: number, purpose: string): Promise<void> => {
    const request: unknown = {
      metadata: { name: "all", labels: { [TEAM_REQUEST_LABEL]: NAMESPACE } },
      data: { [TEAM_REQUEST_DATA_KEY]: teamRequestText(name, topics, purpose) },
    };
    const body = request as V1ConfigMap;
    const namespace = namespaceOf(name);
    await core
      .replaceNamespacedConfigMap({ namespace, name: "all", body })
      .catch(() => core.createNamespacedConfigMap({ namespace, body }));
  };
  const answer = async (name: string): Promise<string> => {
    const reply = { name: teamReplyConfigMapName("kafka"), namespace: namespaceOf(name) };
    return (await core.readNamespacedConfigMap(reply)).data?.["all"] ?? "";
  };
  const isDone = async (name: string, topics: number) => (await answer(name)).includes(`: ${topics + 1} done`);

  before(async () => {
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile((await ensureEmbeddedCluster()).kubeconfig);
    core = kubeconfig.makeApiClient(CoreV1Api);
    rbac = kubeconfig.makeApiClient(RbacAuthorizationV1Api);
    broker = await SecuredBroker.start("768m");
    await prepare();
    const options = {
      platform: () => PLATFORM,
      key: () => "only-for-this-test",
      clusterId: undefined,
      interval: 15_000,
      objects: createTeamObjectsClient(await createApiClient(kubeconfig), NAMESPACE),
      say: () => undefined,
    };
    const endpoint = broker.options(ADMIN_CREDENTIALS.username, ADMIN_CREDENTIALS.password);
    serving = serveTeamRequests(
      options,
      () => "",
      stopped.signal,
      (body) => body(broker.admin, endpoint),
    );
  });
  after(async () => {
    stopped.abort();
    await serving;
    await rbac.deleteClusterRoleBinding({ name: NAMESPACE });
    await forEachConcurrently([NAMESPACE, ...TEAMS.map(namespaceOf)], 10, async (name) => {
      await core.deleteNamespace({ name });
    });
    await broker.stop();
    rmSync(credentialsFolder, { recursive: true });
  });

  it("all get the topics that they request", async () => {
    const start = Date.now();
    await forEachConcurrently(TEAMS, 10, (name) => submitRequest(name, TOPICS, "first"));
    const waiting = [...TEAMS];
    await pollUntil("every team has its answer", 1_200, async () => {
      while (waiting[0] !== undefined && (await isDone(waiting[0], TOPICS))) waiting.shift();
      return waiting.length === 0;
    });
    console.log(`      ${TEAMS.length * TOPICS} topics in ${Math.round((Date.now() - start) / 1000)} s`);
    const { topics } = await broker.admin.call("any", "Metadata", null, false, false);
    assert.equal(topics.filter(({ name }) => /^team\d+\.t\d+$/.test(name ?? "")).length, TEAMS.length * TOPICS);
  });

  it(`are answered within ${ANSWER_SECONDS} s while one team changes its request every second`, async () => {
    const finished = new AbortController();
    let rounds = 0;
    const constantChanges = (async () => {
      while (!finished.signal.aborted) {
        await submitRequest(BUSY_TEAM, TOPICS, `round-${++rounds}`);
        await sleep(1_000);
      }
    })();
    try {
      await pollUntil("the busy team has made 20 changes", 120, () => Promise.resolve(rounds > 20));
      for (const name of OTHER_TEAMS.filter((_, index) => index % 40 === 0)) {
        const start = Date.now();
        await submitRequest(name, TOPICS + 1, "second");
        await pollUntil(`an answer to ${name}`, ANSWER_SECONDS, () => isDone(name, TOPICS + 1));
        console.log(`      ${name}: ${((Date.now() - start) / 1000).toFixed(1)} s`);
      }
    } finally {
      finished.abort();
      await constantChanges;
    }
  });
});
