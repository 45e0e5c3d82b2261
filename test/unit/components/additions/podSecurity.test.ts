/** test/cluster/additionsAdmission.test.ts sends the same cases to an API server. */
import assert from "node:assert/strict";
import { findPodSecurityViolations } from "../../../../components/additions/checks/podSecurity.ts";
import { type ContainerNamespace, completeInitContainer } from "../../../../components/additions/containers.ts";
import { getAtPath, type JsonObject } from "../../../../components/shared/settings/path.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";
import { ADDITIONS_BY_LEVEL, POD_SECURITY_LEVELS } from "../../../support/security/podSecurityCases.ts";
import { loadTestSettings, TODAY, violatedRules } from "../../../support/settings/load.ts";

describe("the Pod Security Standards for additions", () => {
  for (const [rank, admitting] of POD_SECURITY_LEVELS.entries())
    it(`advise ${admitting} exactly for the additions that need it`, () => {
      for (const additions of ADDITIONS_BY_LEVEL[admitting])
        for (const level of ["restricted", "baseline"] as const)
          assert.deepEqual(
            findPodSecurityViolations("kafka", additions, level).map(({ remedy }) => remedy),
            POD_SECURITY_LEVELS.indexOf(level) < rank ? [`remove it, or set namespace.podSecurity=${admitting}`] : [],
            `${level}: ${JSON.stringify(additions)}`,
          );
    });

  const completed = (securityContext: JsonObject, namespace: ContainerNamespace = {}) =>
    getAtPath(completeInitContainer({ name: "a", image: "a:1", securityContext }, { name: "kafka" }, namespace), [
      "securityContext",
    ]);
  const capabilities = { add: ["NET_BIND_SERVICE"] };

  it("are met by the defaults, unless a container needs other values to start", () => {
    assert.partialDeepStrictEqual(completed({ capabilities }, { create: true, podSecurity: "restricted" }), {
      capabilities: { ...capabilities, drop: ["ALL"] },
    });
    assert.partialDeepStrictEqual(completed({ runAsUser: 0 }), { runAsNonRoot: false });
    assert.partialDeepStrictEqual(completed({ privileged: true }), { allowPrivilegeEscalation: true });
  });

  it("do not drop a container's default capabilities unless the stack creates a restricted namespace", () => {
    const namespaces = [
      { create: true, podSecurity: "baseline" },
      { create: true, podSecurity: "privileged" },
      { create: false, podSecurity: "restricted" },
    ];
    for (const namespace of namespaces)
      assert.deepEqual(getAtPath(completed({ capabilities }, namespace), ["capabilities"]), capabilities);
  });

  it("require drop in an existing restricted namespace, but only warn a stack that runs without it", () => {
    const stack = (namespace: JsonObject, more: JsonObject = {}) => {
      const container = { name: "a", image: "a:1", securityContext: { capabilities: { ...capabilities, ...more } } };
      return { namespace: { create: false, ...namespace }, additions: { kafka: { initContainers: [container] } } };
    };
    const isReported = (input: JsonObject) => violatedRules(input).includes("addition-not-admitted");
    assert.deepEqual(
      [stack({}), stack({}, { drop: ["ALL"] }), stack({ podSecurity: "baseline" }), stack({ create: true })].map(
        isReported,
      ),
      [true, false, false, false],
    );
    const { settings } = loadTestSettings(stack({ podSecurity: "baseline" }));
    const running = { ...settings, namespace: { ...settings.namespace, podSecurity: "restricted" as const } };
    const { warnings } = loadSettings(stack({}), { today: TODAY, running: () => running });
    assert.partialDeepStrictEqual(warnings, [{ rule: "addition-not-admitted" }]);
  });
});
