/** Deploys a stack with `externalAccess.type: route` as the administrator of a project on the imitated OpenShift. */
import assert from "node:assert/strict";
import { EventEmitter, once } from "node:events";
import { REPAIR_NAME } from "../../components/repair/names.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { status } from "../../deploy/status/status.ts";
import { type Manifest, manifestPath } from "../support/clouds/apiClient.ts";
import { CloudStack } from "../support/clouds/cloudStack.ts";
import { type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import { INGRESS_DOMAIN, ROUTES_API, type RouteJson } from "../support/clouds/openshiftRoutes.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";

const hostOf = (name: string): string => `${name}.shop.${INGRESS_DOMAIN}`;
const SETTINGS: SettingsInput = {
  preset: "none",
  environment: "dev",
  namespace: { create: false },
  kafka: { replicas: 1, replicationFactor: 1 },
  security: { mode: "scram-tls" },
  repair: { enabled: true },
  externalAccess: { enabled: true, type: "route", hostTemplate: hostOf("b{id}"), bootstrapHost: hostOf("bootstrap") },
};
const foreignRoute = (name: string): Manifest => ({
  apiVersion: "route.openshift.io/v1",
  kind: "Route",
  metadata: { name, namespace: "default" },
  spec: { host: hostOf(name), to: { name: "web" } },
});

describe("OpenShift Routes", function () {
  this.timeout(600_000);
  let cloud: ImitatedCloud;
  let stack: CloudStack;

  async function openStack(name: string, user: "admin" | "tenant"): Promise<void> {
    await cloud.createNamespace(`kafka-${name}`, user);
    stack = await CloudStack.open(cloud, name, SETTINGS, user);
  }
  const refusals = async (): Promise<string> =>
    (await stack.refusedPreview()).map(({ rule, found }) => `${rule}: ${found}`).join("\n");

  describe("on a cluster without their API", () => {
    after(() => stack.remove());

    it("are refused in the preview", async () => {
      cloud = await sharedCloud("plain");
      await openStack("no-routes", "admin");
      assert.equal(await refusals(), "route-api-missing: a cluster with no OpenShift Route API");
    });
  });

  describe("on OpenShift", () => {
    const routesPath = (): string => `${ROUTES_API}/namespaces/${stack.namespace}/routes`;
    const targets = async (): Promise<Record<string, string>> =>
      Object.fromEntries((await cloud.api.list<RouteJson>(routesPath())).map(({ spec }) => [spec.host, spec.to.name]));
    const routeProblems = async (): Promise<string[]> =>
      (await status(stack.name, { ...stack.options, timeoutMs: 500 })).problems
        .map(({ message }) => message)
        .filter((message) => message.includes("Route"));
    const brokerCount = async (): Promise<number> =>
      (await cloud.pods(stack.namespace)).filter(({ metadata }) => /^kafka-\d+$/.test(metadata.name)).length;

    before(async () => {
      cloud = await sharedCloud("openshift");
      await openStack("routes", "tenant");
    });
    after(() => stack.remove());

    it("are refused in the preview if the deployer may not choose their hosts", async () => {
      const rolePath = "/apis/rbac.authorization.k8s.io/v1/clusterroles/routes-admin";
      const { rules } = await cloud.api.get<{ rules: { resources: string[] }[] }>(rolePath);
      const setRules = async (wanted: typeof rules): Promise<void> => {
        await cloud.api.patch(rolePath, { rules: wanted });
        await cloud.waitUntil("the role admin", async () => {
          const admin = await cloud.api.send("GET", rolePath.replace("routes-admin", "admin"));
          return admin.includes("routes/custom-host") === (wanted === rules);
        });
      };
      await setRules(rules.filter(({ resources }) => !resources.includes("routes/custom-host")));
      try {
        assert.equal(
          await refusals(),
          "permission-missing: an account that may not create routes.route.openshift.io/custom-host",
        );
      } finally {
        await setRules(rules);
      }
    });

    it("are admitted for a project administrator, and show no drift", async () => {
      await stack.up();
      assert.deepEqual(await targets(), {
        [hostOf("b0")]: "kafka-0-external",
        [hostOf("bootstrap")]: "kafka-external",
      });
      assert.deepEqual(await routeProblems(), []);
      const { steps } = await stack.preview({ refresh: true });
      const changes = steps.filter(
        ({ op, objectName = "" }) => op !== "refresh" && !objectName.startsWith("kafka-image-check"),
      );
      assert.deepEqual(changes, []);
    });

    it("are reported if they are missing, and can be created again by the repair's account", async () => {
      const { apiVersion, kind, spec } = await cloud.api.get<RouteJson>(`${routesPath()}/${hostOf("b0")}`);
      await cloud.api.delete(`${routesPath()}/${hostOf("b0")}`);
      assert.match((await routeProblems()).join(), /^Namespace kafka-routes has no Route for b0\.shop\./);
      const repair = await cloud.api.asServiceAccount(stack.namespace, REPAIR_NAME);
      const metadata = { name: hostOf("b0"), namespace: stack.namespace };
      await repair.apply({ apiVersion, kind, metadata, spec });
      repair.close();
      await cloud.api.delete(`${routesPath()}/${hostOf("b0")}`);
      await stack.up({ refresh: true });
      assert.deepEqual(await routeProblems(), []);
    });

    it("keep a new broker from starting while its host belongs to another Route", async () => {
      const other = foreignRoute("b1");
      await cloud.api.apply(other);
      const brokerAnnotations = [{}, { "pulumi.com/timeoutSeconds": "5" }];
      stack.configure({ kafka: { replicas: 2 }, externalAccess: { brokerAnnotations } });
      await assert.rejects(stack.up(), /No router has admitted the Route/);
      const reason = /Router default rejects Route kafka-routes\/b1\.shop\.\S+: HostAlreadyClaimed/;
      assert.match((await routeProblems()).join(), reason);

      // The next deployment must wait again, print the reason, and continue once the host is free.
      stack.configure({ externalAccess: { brokerAnnotations: [] } });
      const progress = new EventEmitter();
      const deployment = stack.up({
        onEvent: (event) => {
          if (event.kind === "message" && reason.test(event.message.text)) progress.emit("explained");
        },
      });
      const explained = once(progress, "explained").then(() => "explained");
      assert.equal(await Promise.race([explained, deployment.then(() => "finished")]), "explained");
      assert.equal(await brokerCount(), 1);
      await cloud.api.delete(manifestPath(other));
      await cloud.api.patch(`${routesPath()}/${hostOf("b1")}`, { metadata: { annotations: { changed: "yes" } } });
      await deployment;
      assert.deepEqual([await brokerCount(), await routeProblems()], [2, []]);
    });

    it("move to other hosts without the permission to change a host", async () => {
      stack.configure({
        externalAccess: { bootstrapHost: hostOf("main"), sharedHost: hostOf("bootstrap") },
        ...allowUntilTomorrow("the old host becomes the shared host", "external-access-removed"),
      });
      await stack.up();
      assert.deepEqual(Object.keys(await targets()), ["b0", "b1", "bootstrap", "main"].map(hostOf));
      assert.deepEqual(await routeProblems(), []);
    });

    it("are refused in the preview of a cluster administrator if another namespace has their hosts", async () => {
      const second = await CloudStack.open(cloud, "same-hosts", { ...SETTINGS, namespace: { create: true } });
      try {
        const problems = await second.refusedPreview();
        assert.deepEqual(
          problems.map(({ rule, found }) => `${rule}: ${found}`),
          ["b0", "bootstrap"].map(
            (name) => `route-host-claimed: ${hostOf(name)} in Route kafka-routes/${hostOf(name)}`,
          ),
        );
      } finally {
        await second.remove();
      }
    });

    it("are deleted with the stack", async () => {
      await stack.destroy();
      assert.deepEqual(await targets(), {});
    });
  });
});
