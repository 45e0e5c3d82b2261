/** How a broker's pod receives the certificates of listeners that have their own. */
import assert from "node:assert/strict";
import type { V1ConfigMap, V1PodSpec } from "@kubernetes/client-node";
import { renderStackManifests } from "../../../../cli/render/objects.ts";
import type { ListenerSecretFiles } from "../../../../components/brokers/sidecarContract.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const issuer = { name: "public", kind: "Issuer" };
const STACK: SettingsInput = {
  security: { mode: "scram-tls" },
  controllers: { mode: "dedicated" },
  externalAccess: { enabled: true, hostTemplate: "b{id}.corp.test", certificate: { secret: "public-tls" } },
  listeners: {
    additional: {
      apps: { type: "internal", port: 9095, certificate: { secret: "corp-tls" } },
      office: { type: "loadBalancer", port: 9096, hostTemplate: "o{id}.corp.test", certificate: { issuer } },
    },
  },
};

describe("the pod of a broker whose listeners have their own certificates", () => {
  let objects: Map<string, unknown>;
  let pod: V1PodSpec;
  let files: Record<string, string>;
  const container = (name: string) => pod.containers.find((one) => one.name === name);
  const mountAt = (name: string, path: string) =>
    container(name)?.volumeMounts?.find(({ mountPath }) => `${path}/`.startsWith(`${mountPath}/`));
  const volumeAt = (name: string, path: string) =>
    pod.volumes?.find((volume) => volume.name === mountAt(name, path)?.name);
  const keystoreOf = (listener: string) =>
    new RegExp(`^listener\\.name\\.${listener}\\.ssl\\.keystore\\.location=(.*)$`, "m").exec(
      files["server.properties"] ?? "",
    )?.[1] ?? "none";

  before(async function () {
    this.timeout(120_000);
    const all = await renderStackManifests(loadTestSettings(STACK).settings);
    objects = new Map(
      all.map(({ kind, object }) => [`${kind} ${String(getAtPath(object, ["metadata", "name"]))}`, object]),
    );
    pod = getAtPath(objects.get("StatefulSet kafka"), ["spec", "template", "spec"]) as V1PodSpec;
    files = (objects.get("ConfigMap kafka-config") as V1ConfigMap).data ?? {};
  });

  it("mounts each existing Secret in the sidecar alone, which writes the key store where the server reads it", () => {
    const variable = container("sidecar")?.env?.find(({ name }) => name === "LISTENER_SECRETS");
    const secrets = JSON.parse(variable?.value ?? "[]") as ListenerSecretFiles[];
    assert.deepEqual(
      secrets.map(({ listener, secret }) => [listener, secret]),
      [
        ["EXTERNAL", "public-tls"],
        ["EXTRA_APPS", "corp-tls"],
      ],
    );
    for (const { listener, secret, folder, keystore } of secrets) {
      const source = volumeAt("sidecar", folder)?.secret;
      assert.deepEqual([source?.secretName, source?.optional], [secret, true]);
      assert.equal(mountAt("kafka", folder), undefined);
      assert.equal(keystoreOf(listener.toLowerCase()), keystore);
      assert.equal(volumeAt("kafka", keystore)?.emptyDir?.medium, "Memory");
      assert.equal(volumeAt("sidecar", keystore), volumeAt("kafka", keystore));
      assert.deepEqual(
        [mountAt("kafka", keystore)?.readOnly, mountAt("sidecar", keystore)?.readOnly],
        [true, undefined],
      );
    }
    assert.match(files["init.sh"] ?? "", /waits for a certificate/);
  });

  it("projects only the issuer's Secret beside the nodes' certificate, so that a deleted Secret cannot freeze it", () => {
    const keystore = keystoreOf("extra_office");
    const secrets = volumeAt("kafka", keystore)?.projected?.sources?.flatMap(({ secret }) => secret ?? []) ?? [];
    assert.deepEqual(
      secrets.map(({ name }) => name),
      ["kafka-certificate", "kafka-outside-office-certificate"],
    );
    assert.ok(keystore.endsWith(`/${secrets[1]?.items?.[0]?.path ?? ""}`), keystore);
  });

  it("is the only object that refers to the existing Secrets", () => {
    const referring = [...objects].filter(([, object]) => /corp-tls|public-tls/.test(JSON.stringify(object)));
    assert.deepEqual(
      referring.map(([name]) => name),
      ["StatefulSet kafka"],
    );
  });
});
