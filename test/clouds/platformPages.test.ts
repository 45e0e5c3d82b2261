/** Checks that the stack file on each platform's page passes the preview on a simulation of that platform. */
import assert from "node:assert/strict";
import type { Manifest } from "../support/clouds/apiClient.ts";
import { CloudStack, settingsOfPage, yamlBlocksOfPage } from "../support/clouds/cloudStack.ts";
import { type Deployer, sharedCloud } from "../support/clouds/imitatedCloud.ts";
import type { PlatformName } from "../support/clouds/platforms.ts";

interface PageCase {
  readonly page: string;
  /** The section whose keys are added to the first stack file of the page. */
  readonly section?: string;
  readonly platform: PlatformName;
  readonly user?: Deployer;
  readonly zones?: Readonly<Record<string, number>>;
  /** The rules that the page announces as warnings. */
  readonly warnings: readonly string[];
}

const EXAMPLE_HOST = "external-host-example";
const CASES: readonly PageCase[] = [
  { page: "clouds", section: "Amazon EKS", platform: "eks", warnings: [EXAMPLE_HOST] },
  // Autopilot adds nodes only for pods that are waiting, so a new cluster does not show its zones.
  {
    page: "clouds",
    section: "Google Kubernetes Engine",
    platform: "autopilot",
    zones: { "zone-a": 1 },
    warnings: [EXAMPLE_HOST, "hosts-too-few", "zones-too-few"],
  },
  { page: "clouds", section: "Azure Kubernetes Service", platform: "aks", warnings: [EXAMPLE_HOST] },
  { page: "openshift", platform: "openshift", user: "tenant", warnings: ["cluster-check-skipped"] },
];

describe("the stack file of a platform's page", function () {
  this.timeout(600_000);
  let stack: CloudStack | undefined;
  afterEach(() => stack?.remove());

  for (const { page, section, platform, user = "admin", zones, warnings } of CASES) {
    it(`passes the preview: ${section ?? page}`, async () => {
      const path = `docs/platforms/${page}.md`;
      const cloud = await sharedCloud(platform, zones);
      const objects = (yamlBlocksOfPage(path, section) as Partial<Manifest>[]).filter(({ kind }) => kind !== undefined);
      for (const object of objects) await cloud.api.apply(object as Manifest);
      const settings = { ...settingsOfPage(path), ...settingsOfPage(path, section) };
      if (settings.namespace?.create === false) await cloud.createNamespace(settings.namespace.name ?? "", user);
      for (const name of Object.keys(settings.clients?.namespaces ?? {})) await cloud.createNamespace(name, user);

      stack = await CloudStack.open(cloud, `page-${platform}`, settings, user);
      const result = await stack.preview();
      const warned = result.warnings.flatMap(({ text }) =>
        [...text.matchAll(/\[([a-z-]+)\] /g)].map(([, rule]) => rule),
      );
      // A page cannot know the name of the reader's context.
      assert.deepEqual(warned, [...warnings, "context-not-set"], result.warnings.map(({ text }) => text).join("\n"));
    });
  }
});
