/** Compares the tree of component resources in docs/objects.md with the components that the program registers. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { dirname } from "node:path";
import { pathToFileURL } from "node:url";
import { COMPONENT_TABLE } from "../../../components/index.ts";
import type { SettingsInput } from "../../../components/schema.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import type { RolloutRecord } from "../../../stacks/state/formats.ts";
import { ARCHIVES, STORE } from "../../cases/tieredStorage.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { runWithMocks } from "../../support/mocks/world.ts";
import { findSectionBlocks } from "../../support/pages/codeBlocks.ts";
import { projectPath } from "../../support/paths.ts";
import { ALL_COMPONENTS_ENABLED } from "../../support/settings/allComponents.ts";
import { stackWithClientCas } from "../../support/settings/clientCaStacks.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const HEADING = "The component resources";
const TYPE_PREFIX = "kafka:index:";
/** The tree omits this component, because cert-manager's Pulumi package defines it. */
const CERT_MANAGER_CHART_TYPE = "kubernetes-cert-manager:index:CertManager";
const CLIENT_NAMESPACE = "shop";

/** Together, these stacks have every component. */
const STACKS: readonly { readonly input: SettingsInput; readonly rollout?: RolloutRecord }[] = [
  { input: ALL_COMPONENTS_ENABLED },
  { input: { coordination: { mode: "zookeeper", phase: "dual-write" }, kafka: { version: "3.9.2" } } },
  { input: stackWithClientCas({ app: { certificate: true } }, { certificates: { certManager: "install" } }) },
  {
    input: {
      tieredStorage: { ...STORE, plugin: { archives: ARCHIVES } },
      backup: {
        enabled: true,
        region: "eu-central-1",
        oidcProvider: "arn:aws:iam::123456789012:oidc-provider/oidc.eks.eu-central-1.amazonaws.com/id/ABC",
      },
    },
    // Only a deployment that removes brokers has the `drain` component.
    rollout: { format: 2, number: 2, begun: [], formerBrokers: 5 },
  },
];

interface Component {
  readonly type: string;
  readonly name: string;
  /** Undefined for a child of the stack. */
  readonly parent: Component | undefined;
}

interface DocumentedComponent extends Component {
  readonly file: string;
  readonly parent: DocumentedComponent | undefined;
}

const readText = (file: string): string => readFileSync(projectPath(file), "utf8");

const formatPath = ({ type, name, parent }: Component): string =>
  `${parent ? `${formatPath(parent)} > ` : ""}${type} ${name}`;

function readDocumentedComponents(): DocumentedComponent[] {
  const [tree = ""] = findSectionBlocks(readText("docs/objects.md"), HEADING, "text");
  const [, root, ...lines] = tree.trimEnd().split("\n");
  assert.equal(root, "pulumi:pulumi:Stack");
  const ancestors: DocumentedComponent[] = [];
  return lines.map((line) => {
    const match = /^((?:[│ ] {2})*)[├└]─ (\S+) +(\S+) +(\S+)$/.exec(line);
    assert.ok(match, `expected a branch, a type, a name and a file in "${line}"`);
    const [, indent = "", type = "", name = "", file = ""] = match;
    const depth = indent.length / 3;
    const component = { type, name: name.replace("<namespace>", CLIENT_NAMESPACE), file, parent: ancestors[depth - 1] };
    ancestors.splice(depth, ancestors.length, component);
    return component;
  });
}

async function listRegisteredComponents({ input, rollout }: (typeof STACKS)[number]): Promise<Component[]> {
  const { settings } = loadTestSettings(input);
  const { resources } = await runWithMocks(() =>
    registerPlatform(settings, createProviders(settings), STUB_PROGRAMS, rollout),
  );
  const byUrn = new Map(resources.map((resource) => [resource.urn, resource]));
  const find = (urn: string): Component | undefined => {
    const resource = byUrn.get(urn);
    return resource && { type: resource.type, name: resource.name, parent: find(resource.options.parent) };
  };
  return resources
    .filter(({ custom, type }) => !custom && type !== CERT_MANAGER_CHART_TYPE)
    .flatMap(({ urn }) => find(urn) ?? []);
}

/** A component is a row of the table, a class, or a group among the objects of its parent. */
async function isDefinedInFile({ type, name, file, parent }: DocumentedComponent): Promise<boolean> {
  const shortType = type.slice(TYPE_PREFIX.length);
  if (parent) {
    // Several components have a group of the same type, so the file must also be in the parent's folder.
    const group = new RegExp(String.raw`kind: "Group"(?: as const)?,\s+type: "${shortType}"`);
    return dirname(file) === dirname(parent.file) && group.test(readText(file));
  }
  const exported = Object.values((await import(pathToFileURL(projectPath(file)).href)) as Record<string, unknown>);
  const isRow = COMPONENT_TABLE.some((row) => row.id === name && row.type === shortType && exported.includes(row));
  return isRow || readText(file).includes(`super("${type}",`);
}

describe("the tree of component resources in docs/objects.md", function () {
  this.timeout(120_000);

  it("shows the type, the name and the parent of every component that the program registers", async () => {
    const registered = (await Promise.all(STACKS.map(listRegisteredComponents))).flat();
    assert.deepEqual(
      readDocumentedComponents().map(formatPath).sort(),
      [...new Set(registered.map(formatPath))].sort(),
    );
  });

  it("includes every row of the table that creates resources, so the stacks of this test cannot miss a row", () => {
    const names = new Set(readDocumentedComponents().map(({ name }) => name));
    const missing = COMPONENT_TABLE.filter(({ id, type, loadResources }) => (type ?? loadResources) && !names.has(id));
    assert.deepEqual(
      missing.map(({ id }) => id),
      [],
    );
  });

  it("shows the file that defines each component", async () => {
    for (const component of readDocumentedComponents())
      assert.ok(await isDefinedInFile(component), `${component.file} does not define ${formatPath(component)}`);
  });

  it("contains every type that its introduction mentions", () => {
    const [, section = ""] = readText("docs/objects.md").split(`## ${HEADING}\n`);
    const [introduction = ""] = section.split("```");
    const mentioned = [...introduction.matchAll(/`([A-Z]\w+)`/g)].map(([, type = ""]) => TYPE_PREFIX + type);
    const types = new Set(readDocumentedComponents().map(({ type }) => type));
    assert.ok(mentioned.length >= 6, mentioned.join(", "));
    assert.deepEqual(
      mentioned.filter((type) => !types.has(type)),
      [],
    );
  });
});
