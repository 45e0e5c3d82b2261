import assert from "node:assert/strict";
import { findInvalidFields } from "../../../../components/additions/checks/fields.ts";
import { KUBERNETES_TYPES } from "../../../../components/additions/checks/kubernetesTypes.ts";
import type { PodAdditions } from "../../../../components/additions/settings.ts";
import { readKubernetesTypes } from "../../../../tools/kubernetesTypes/generate.ts";
import { settingsProblems } from "../../../support/settings/load.ts";

const container = (fields: object) => ({ initContainers: [{ name: "own", image: "own:1", ...fields }] });
const volume = (source: object) => ({ volumes: [{ name: "own", ...source }] });
const variable = (valueFrom: object) => ({ env: [{ name: "A", valueFrom }] });
const findings = (additions: object): string[] =>
  findInvalidFields("kafka", additions as PodAdditions).map(
    ({ path, remedy }) => `${path.split(".").at(-1)}: ${remedy}`,
  );

const MISTAKES: readonly (readonly [additions: object, finding: string])[] = [
  [volume({ secret: { name: "a" } }), "name: did you mean secretName?"],
  [volume({ persistentVolumeClaim: {} }), "claimName: add claimName"],
  [volume({ configMap: {} }), "name: add name"],
  [volume({ claimName: "a" }), "claimName: move it under persistentVolumeClaim"],
  [volume({ emptyDir: { medium: "memory" } }), "medium: did you mean Memory?"],
  [volume({ emptyDir: { sizeLimit: "1GB" } }), "sizeLimit: give it a value of that form"],
  [volume({ secret: { secretName: "a", defaultMode: 644 } }), "defaultMode: write 0o644"],
  [volume({ projected: { sources: [{ secret: { secretName: "a" } }] } }), "secretName: did you mean name?"],
  [variable({ secret_key_ref: { name: "a", key: "b" } }), "secret_key_ref: did you mean secretKeyRef?"],
  [variable({}), "valueFrom: add one of them"],
  [{ pluginFetcher: variable({ secretKeyRef: { name: "a" } }) }, "key: add key"],
  [{ envFrom: [{ secretKeyRef: { name: "a" } }] }, "secretKeyRef: did you mean secretRef?"],
  [{ volumeMounts: [{ name: "a", mountPath: "/a", readOnly: "true" }] }, "readOnly: write true without quotes"],
  [{ volumeMounts: [{ name: "a", mountPath: "/a", subPath: "/a" }] }, "subPath: remove the leading / and each .."],
  [
    { securityContext: { supplementalGroups: 5 } },
    "supplementalGroups: make it an item of a list, with a dash before it",
  ],
  [container({ args: ["--port", 80] }), 'args[1]: write "80", in quotes'],
  [container({ command: "run it" }), "command: write a list with one item for each word, as in [a, b]"],
  [container({ runAsUser: 5 }), "runAsUser: move it under securityContext"],
  [container({ startupProbe: { httpget: { port: 80 } } }), "httpget: did you mean httpGet?"],
  [container({ ports: [{ containerPort: 80, name: "Metrics" }] }), "name: use a name such as metrics"],
  [container({ env: [{ name: "A" }, { name: "A" }] }), "name: change or remove one of the two"],
  [
    container({ volumeMounts: ["a", "b"].map((name) => ({ name, mountPath: "/a" })) }),
    "mountPath: change or remove one of the two",
  ],
  [container({ constructor: 1 }), "constructor: remove it"],
];

describe("the fields of additions", () => {
  for (const [additions, finding] of MISTAKES)
    it(`are checked, and a mistake gets the remedy "${finding}"`, () => {
      assert.deepEqual(findings(additions), [finding]);
    });

  it("accepts the forms that Kubernetes accepts", () => {
    const claim = { spec: { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: 1e9 } } } };
    const valid = [
      volume({ emptyDir: null }),
      volume({ ephemeral: { volumeClaimTemplate: { metadata: { labels: { a: "b" } }, ...claim } } }),
      volume({ csi: { driver: "a", volumeAttributes: { anyKey: "b" } } }),
      variable({ resourceFieldRef: { resource: "limits.cpu", divisor: "1m" } }),
      container({ startupProbe: { httpGet: { port: "http" }, periodSeconds: 1 }, workingDir: null }),
      container({ startupProbe: { httpGet: { port: 80, httpHeaders: [{ name: "Accept" }] } } }),
      container({ securityContext: undefined, resources: { limits: { cpu: undefined } } }),
      container({ ports: [{ containerPort: 80 }, { containerPort: 81 }] }),
    ];
    assert.deepEqual(valid.flatMap(findings), []);
  });

  it("only warns about an unknown field that is null, which Pulumi leaves out", () => {
    const found = findInvalidFields("kafka", container({ comment: null }));
    assert.partialDeepStrictEqual(found, [{ severity: "warning" }]);
  });

  it("shows what to write for missing resources", () => {
    const containers = [{ name: "own", image: "own:1" }];
    const problems = settingsProblems({ additions: { kafka: { containers, ...container({ resources: {} }) } } });
    assert.deepEqual(problems.flatMap(({ expected }) => /^(\w+) such as \{/.exec(expected)?.[1] ?? []).sort(), [
      "limits",
      "requests",
      "resources",
    ]);
  });

  it("does not advise a lower Pod Security Standard for a misspelt or quoted field", () => {
    const kafka = {
      ...volume({ configmap: { name: "a" } }),
      ...container({ securityContext: { privileged: "false" } }),
    };
    assert.doesNotMatch(JSON.stringify(settingsProblems({ additions: { kafka } })), /podSecurity/);
  });

  it("come from the installed Kubernetes client (run `npm run kubernetes-types`)", () => {
    assert.deepEqual(KUBERNETES_TYPES, readKubernetesTypes());
  });
});
