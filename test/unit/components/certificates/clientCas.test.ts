import assert from "node:assert/strict";
import type { V1PodTemplateSpec } from "@kubernetes/client-node";
import { brokerProperties } from "../../../../components/brokers/config/serverProperties.ts";
import { parseLocalKafkaNode } from "../../../../components/brokers/job/sidecar/node.ts";
import { clientCaIssuerRef, clientCaObjects } from "../../../../components/certificates/clientCas.ts";
import { clientCertificateSettings } from "../../../../components/certificates/clientSettings.ts";
import { describePodSets } from "../../../../components/podTemplates.ts";
import type { Settings } from "../../../../components/settings.ts";
import { DeferredValue } from "../../../../components/shared/deferred.ts";
import { listKubernetesObjects } from "../../../../components/shared/objects.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { renderProperties } from "../../../../kafka/properties.ts";
import { CA_CERTIFICATE } from "../../../support/security/caCertificate.ts";
import {
  certificateListenerSettings,
  WITHOUT_COMPANY_CA,
  WITHOUT_PLATFORM_CA,
} from "../../../support/settings/certificateListeners.ts";
import { settingsProblems } from "../../../support/settings/load.ts";

const objectsOf = (settings: Settings) => listKubernetesObjects(clientCaObjects(settings, {}));

/** Returns the content of each ConfigMap, in which `<name>` stands for the CA certificate in the Secret of that name. */
function trustStoresOf(settings: Settings): Record<string, unknown> {
  const all = clientCaObjects(settings, {}).flatMap((object) => (object.kind === "Group" ? object.objects : [object]));
  const resolve = (value: unknown): string => {
    if (!(value instanceof DeferredValue)) return String(value);
    const { from, make } = value;
    if (typeof from !== "string") return make(...from.map(resolve));
    return `<${String(
      getAtPath(
        all.find(({ id }) => id === from),
        ["secret"],
      ),
    )}>`;
  };
  return Object.fromEntries(
    all.flatMap((object) =>
      object.kind === "ConfigMap" ? [[object.name, resolve(getAtPath(object, ["body", "data", "ca.crt"]))]] : [],
    ),
  );
}

describe("the platform's CA for clients", () => {
  it("is self-signed and unprotected, even if the nodes have an issuer and the stack is protected", () => {
    const issuer = { name: "company", kind: "ClusterIssuer" };
    const settings = certificateListenerSettings({
      ...WITHOUT_COMPANY_CA,
      "certificates.issuer": issuer,
      deletionProtection: true,
    });
    const objects = objectsOf(settings).filter(({ kind }) => kind === "CustomResource");
    const described = objects.map((object) => {
      const read = (...path: string[]) => getAtPath(object, ["body", ...path]);
      return [read("kind"), object.name, read("spec", "issuerRef", "name") ?? Object.keys(read("spec") ?? {})[0]];
    });
    assert.deepEqual(described, [
      ["Issuer", "kafka-clients-root", "selfSigned"],
      ["Certificate", "kafka-clients-ca", "kafka-clients-root"],
      ["Issuer", "kafka-clients-ca", "ca"],
      ["Certificate", "kafka-clients-ca-anchor", "kafka-clients-ca"],
    ]);
    assert.ok(objects.every(({ options }) => options?.protect !== true));
  });

  it("is rotated in three steps, independently of the nodes' CA", () => {
    const step = (authority: object) => {
      const settings = certificateListenerSettings({
        "listeners.additional.partners": null,
        "certificates.clients.companyCas": null,
        "certificates.clients.authority": authority,
        "certificates.authority.generation": 7,
      });
      return [clientCaIssuerRef(settings).name, trustStoresOf(settings)];
    };
    const both = { "kafka-clients-trust-2-1": "<kafka-clients-ca-2-anchor><kafka-clients-ca-anchor>" };
    assert.deepEqual(step({}), ["kafka-clients-ca", { "kafka-clients-trust-1": "<kafka-clients-ca-anchor>" }]);
    assert.deepEqual(step({ generation: 2, rotation: "trust" }), ["kafka-clients-ca", both]);
    assert.deepEqual(step({ generation: 2, rotation: "sign" }), ["kafka-clients-ca-2", both]);
    assert.deepEqual(step({ generation: 2 }), [
      "kafka-clients-ca-2",
      { "kafka-clients-trust-2": "<kafka-clients-ca-2-anchor>" },
    ]);
  });

  it("issues certificates for a year, and renews them 120 days early", () => {
    const { duration, renewBefore } = clientCertificateSettings({});
    assert.deepEqual([duration / 86_400_000, renewBefore / 86_400_000], [365, 120]);
  });
});

describe("a company's CA", () => {
  it("is one ConfigMap with nothing but its certificates, however many listeners use it", () => {
    const settings = certificateListenerSettings({
      "listeners.additional.apps.clientCa": "company",
      "certificates.clients.companyCas.company": `Issuing CA\n${CA_CERTIFICATE.replaceAll("\n", "\r\n")}${CA_CERTIFICATE}`,
    });
    assert.equal(objectsOf(settings).length, 1);
    assert.deepEqual(Object.values(trustStoresOf(settings)), [`${CA_CERTIFICATE.trim()}\n`]);
  });

  it("has no objects while no listener uses it", () => {
    const settings = certificateListenerSettings({ ...WITHOUT_PLATFORM_CA, "listeners.additional.partners": null });
    assert.deepEqual(objectsOf(settings), []);
  });

  it("cannot have a name that would change a mapping rule or a path, or the name of the platform's CA", () => {
    const refusedPaths = (input: object) =>
      settingsProblems({ preset: "none", security: { mode: "scram-tls" }, ...input })
        .filter(({ expected }) => /the name of a (company )?CA/.test(expected))
        .map(({ path }) => path.split(".")[0]);
    for (const name of ["platform", "a/,DEFAULT", "../nodes", "a:b"]) {
      const input = {
        certificates: { clients: { companyCas: { [name]: CA_CERTIFICATE } } },
        users: { items: { billing: { certificateSubjects: { [name]: ["CN=billing"] } } } },
        listeners: { additional: { apps: { type: "internal", port: 9096, clientCa: name } } },
      };
      const expected = ["certificates", ...(name === "platform" ? [] : ["listeners"]), "users"];
      assert.deepEqual(refusedPaths(input).sort(), expected, name);
    }
  });

  it("has subjects that must be whole and printable", () => {
    const isRefused = (subject: string) =>
      settingsProblems({ users: { items: { billing: { certificateSubjects: { company: [subject] } } } } }).some(
        ({ expected }) => expected.includes("the whole subject"),
      );
    const subjects = ["billing", "CN=a\nb", "CN=\ud800", "CN=Zoë 🙂\\, is me,O=Example"];
    assert.deepEqual(subjects.map(isRefused), [true, true, true, false]);
  });
});

describe("the trust stores of listeners with clientCa", () => {
  it("are read by the server and the sidecar from the ConfigMap of that CA alone", () => {
    const settings = certificateListenerSettings();
    const template = describePodSets(settings).find(({ role }) => role === "brokers")?.template;
    const { containers = [], volumes = [] } = (template as V1PodTemplateSpec).spec ?? {};
    const text = renderProperties(brokerProperties(settings)).replaceAll("@NODE_ID@", "0");
    const { encrypted = [] } = parseLocalKafkaNode("server.properties", text, (path) => path);
    const trustStores = trustStoresOf(settings);
    assert.equal(containers.length, 2);
    for (const { name, volumeMounts = [] } of containers) {
      const files = volumeMounts.flatMap((mount) =>
        (volumes.find((volume) => volume.name === mount.name)?.projected?.sources ?? []).flatMap(({ configMap }) =>
          (configMap?.items ?? []).map(({ path }) => [`${mount.mountPath}/${path}`, configMap?.name ?? ""] as const),
        ),
      );
      const trusted = encrypted
        .filter((listener) => listener.name.startsWith("EXTRA_"))
        .map(({ tls }) => trustStores[new Map<string, string>(files).get(tls().ca) ?? ""]);
      assert.deepEqual(trusted, ["<kafka-clients-ca-anchor>", `${CA_CERTIFICATE.trim()}\n`], name);
    }
  });
});
