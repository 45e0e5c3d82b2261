import { strict as assert } from "node:assert";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { exitCodeForError } from "../../../../cli/commands/failure.ts";
import type { SettingsProblem } from "../../../../components/shared/settings/problem.ts";
import {
  classifyEngineFailure,
  type EngineFailureContext,
  stripStackTrace,
} from "../../../../deploy/engine/classify.ts";
import type { EngineEventSummary } from "../../../../deploy/engine/collect.ts";
import {
  CancelledError,
  EngineError,
  EngineMissingError,
  RefusedByRuleError,
  ResourceFailedError,
  UnexpectedChangesError,
} from "../../../../deploy/engine/errors.ts";
import { stripColours } from "../../../../deploy/engine/redact.ts";
import { findRemediesForError } from "../../../../deploy/engine/remedies.ts";
import type { Message, Step } from "../../../../deploy/engine/results.ts";
import { planWith } from "../../../support/plans.ts";

const STEP: Step = {
  op: "create",
  urn: "urn:pulumi:dev::kafka-platform::kubernetes:batch/v1:Job::topics-reconcile",
  type: "kubernetes:batch/v1:Job",
  name: "topics-reconcile",
  namespace: "kafka",
  diff: [],
  replaceKeys: [],
};

function context(
  over: Partial<EngineFailureContext> = {},
  messages: Message[] = [],
  failed: Step[] = [],
): EngineFailureContext {
  const collected: EngineEventSummary = {
    changes: {},
    steps: [STEP],
    messages,
    failed,
    changesOutputs: true,
  };
  return {
    stack: "dev",
    collected,
    plans: [],
    refusals: [],
    expectNoChanges: false,
    cancelled: false,
    backend: undefined,
    target: undefined,
    clean: stripColours,
    ...over,
  };
}

const error = (text: string, urn?: string): Message => ({ severity: "error", text, ...(urn ? { urn } : {}) });

describe("deploy: the classification of engine failures", () => {
  it("reports every violated rule that the program has handed over", () => {
    const problems = [
      {
        rule: "quorum-odd",
        path: "controllers.replicas",
        found: "2",
        expected: "an odd number",
        remedy: "set 3",
        message: "The number is even.",
      },
      {
        rule: "heap-memory",
        path: "kafka.heap",
        found: "8g",
        expected: "less than 6Gi",
        remedy: "lower kafka.heap",
        message: "The heap is too large.",
      },
    ];
    const refusals = problems.map((problem): SettingsProblem => ({ ...problem, severity: "error" }));
    const refused = classifyEngineFailure(
      new Error("code: 255\n stdout: \n stderr: boom\n err?: x"),
      context({ refusals }),
    );
    assert.ok(refused instanceof RefusedByRuleError);
    assert.deepEqual(refused.problems, problems);
    assert.equal(exitCodeForError(refused), 3);
  });

  it("reports a failed resource with that resource's error, not with the engine's summary", () => {
    const messages = [error("Job failed: unknown topic config 'retention.mss'", STEP.urn), error("update failed")];
    const failed = classifyEngineFailure(new Error("code: 255"), context({}, messages, [STEP]));
    assert.ok(failed instanceof ResourceFailedError);
    assert.match(failed.message, /Job topics-reconcile:\n {4}Job failed: unknown topic config 'retention\.mss'/);
    assert.equal(failed.resources[0]?.namespace, "kafka");
  });

  it("advises a repetition after a timeout only if no container has failed", () => {
    const failWith = (state: string): string => {
      const text = `2 errors occurred:\n\t* 'kafka' timed out waiting to be Ready\n\t* [Pod kafka/kafka-2]: ${state}`;
      return classifyEngineFailure(new Error("code: 255"), context({}, [error(text, STEP.urn)], [STEP])).message;
    };
    assert.match(failWith("containers with unready status: [kafka]"), /run the same command again/);
    for (const state of [
      "[CrashLoopBackOff] back-off 5m0s restarting failed container=kafka",
      'Container "kafka" terminated at 2026-01-01T12:00:00Z (Error: exit code 1)',
      'Container "kafka" completed with exit code 1',
      "[Error] ConfigException: Invalid value 0 for configuration num.io.threads",
      "[CreateContainerConfigError] couldn't find key password in Secret kafka/provided",
    ])
      assert.match(failWith(state), /Fix the cause before you try again\.$/, state);
  });

  it("does not mistake the progress deadline of a Deployment for the deadline of a Job", () => {
    assert.match(findRemediesForError("[DeadlineExceeded] Job was active too long").join(), /^A Job's pod/);
    assert.deepEqual(findRemediesForError('[ProgressDeadlineExceeded] ReplicaSet "ui" has timed out progressing.'), []);
  });

  it("does not mistake a missing Secret that the program reads for a missing namespace", () => {
    assert.match(
      findRemediesForError("resource 'kafka/old-passwords' does not exist").join("\n"),
      /^The stack reads the Secret "old-passwords".*$/,
    );
  });

  it("explains a missing and a wrong passphrase", () => {
    const messageFor = (reason: string): string => {
      const stderr = `error: getting stack configuration: get stack secrets manager: ${reason}`;
      return classifyEngineFailure(new Error(`code: 255\n stdout: \n stderr: ${stderr}\n err?: x`), context()).message;
    };
    const missing = "passphrase must be set with PULUMI_CONFIG_PASSPHRASE or PULUMI_CONFIG_PASSPHRASE_FILE";
    for (const reason of [missing, "incorrect passphrase"])
      assert.match(messageFor(reason), /^Export the passphrase that was chosen in `pulumi stack init`/m);
  });

  it("adds a remedy to known error messages", () => {
    const said = "0/1 nodes are available: 1 Insufficient memory.";
    const failed = classifyEngineFailure(new Error("code: 255"), context({}, [error(said, STEP.urn)], [STEP]));
    assert.match(failed.message, /No node has room for the pod\. Add/);
    const waiting = context({ stuckPods: ["No node for pod kafka/kafka-settle-0: no CPU"] }, [], [STEP]);
    assert.match(
      classifyEngineFailure(new Error("code: 255"), waiting).message,
      /^No node for pod kafka\/kafka-settle-0: no CPU$/m,
    );
    const preview = classifyEngineFailure(
      new Error("code: 255"),
      context({}, [error("Preview failed: resource 'shop' does not exist")]),
    );
    assert.match(preview.message, /'shop' does not exist\nThe namespace does not exist\. Create it/);
    assert.match(
      findRemediesForError('no matches for kind "Certificate" in version "cert-manager.io/v1"').join(),
      /^cert-manager is not installed\. .*certificates\.certManager=install\.$/,
    );
    for (const helmError of [
      'CustomResourceDefinition "challenges.acme.cert-manager.io" in namespace "" exists and cannot be imported into the current release: invalid ownership metadata',
      "kubernetes:helm.sh/v3:Release (cert-manager-release-helm):\n  error: cannot re-use a name that is still in use",
    ])
      assert.match(findRemediesForError(helmError).join(), /^The cluster already has .*certManager=present/);
    assert.match(
      findRemediesForError("cannot be deleted\nbecause it is protected. To unprotect").join(),
      /uninstall\.md/,
    );
    assert.match(
      findRemediesForError('creating: cronjobs.batch "kafka-renewals" not found').join(),
      /^Somebody has deleted this object/,
    );
    assert.match(
      findRemediesForError('error: namespaces "kafka" not found').join(),
      /^The namespace does not exist\. [^.]+\.$/,
    );
    assert.match(findRemediesForError("resource 'kafka' does not exist").join(), /^The namespace does not exist/);
    const login = "pulumi:providers:aws resource 'aws' has a problem: No valid credential sources found.";
    assert.match(findRemediesForError(login).join(), /^There is no valid login to AWS/);
    const refusal =
      "refused: /var/lib/kafka/data/logs/meta.properties has cluster.id 'q-EqHVvndwpJODR2YTw5rQ', expected 'dbMRNU0vRkV2QgolUbVjNQ': the volume belongs to another cluster. Nothing was changed";
    assert.match(findRemediesForError(refusal).join(), /set coordination\.clusterId=q-EqHVvndwpJODR2YTw5rQ and deploy/);
    const conflict =
      'Apply failed with 1 conflict: conflicts with "pulumi-kubernetes-0a1b2c3d":\n    - .data.cluster-id';
    assert.match(findRemediesForError(conflict).join(), /run the same command again/);
    const behind =
      "x features INVALID_UPDATE_VERSION: Invalid update version 30. Controller 0 only supports versions 7-29";
    assert.match(findRemediesForError(behind).join(), /If node 0 is a controller, .*upgrade <stack> --back`\.$/);
    const full = "0/1 nodes are available: 1 node(s) didn't satisfy existing pods anti-affinity rules.";
    assert.match(findRemediesForError(full).join(), /antiAffinity=preferred\. .* delete them/);
    for (const unissued of [
      'resource "urn:pulumi:dev::p::Certificate::certificates-outside" was successfully created, but the Kubernetes API server reported that it',
      'the Kubernetes API server reported that "kafka/kafka-outside-certificate"',
    ]) {
      const said = `${unissued} failed to fully initialize or become live: timed out waiting for the condition`;
      assert.match(findRemediesForError(said).join(), /^The issuer of externalAccess\.certificate .*challenges/);
    }
    assert.deepEqual(findRemediesForError("something unheard of"), []);
  });

  it("has one remedy for each error of an additional listener", () => {
    const unissued = "failed to fully initialize or become live";
    for (const [error, remedy] of [
      [
        `resource "urn:pulumi:dev::p::Certificate::certificates-outside-office" ${unissued}`,
        /^The issuer of listeners\.additional\.office\./,
      ],
      [`"kafka/kafka-outside-office-certificate" ${unissued}`, /^The issuer of listeners\.additional\.office\./],
      [`"kafka/kafka-outside-certificate" ${unissued}`, /^The issuer of externalAccess\./],
      [
        'spec.loadBalancerClass: Invalid value: "corp.test/lb": may not change once set',
        /Restore the listener's loadBalancerClass/,
      ],
      [
        "exceeded quota: network, requested: services.loadbalancers=1, used: services.loadbalancers=4",
        /^The ResourceQuota network /,
      ],
      ["exceeded quota: objects, requested: count/services=1, used: count/services=9", /^The ResourceQuota objects /],
    ] as const) {
      const remedies = findRemediesForError(error);
      assert.equal(remedies.length, 1, error);
      assert.match(remedies.join(), remedy);
    }
    const quota = 'services "kafka-0-external-office" is forbidden: exceeded quota: network, requested: services=1';
    assert.doesNotMatch(findRemediesForError(quota).join(), /namespace\.quota|account is not allowed/);
  });

  it("blames the kubeconfig's account only if the API server has denied it something", () => {
    const blamesAccount = (error: string): boolean =>
      findRemediesForError(error).join().includes("account is not allowed");
    assert.ok(blamesAccount('secrets is forbidden: User "tenant" cannot list resource "secrets"'));
    assert.ok(blamesAccount('forbidden: User "system:anonymous" cannot get path "/openapi/v2"'));
    assert.ok(!blamesAccount('failed to pull and unpack image "private/kafka:4.3.2": status code: 403 Forbidden'));
    assert.ok(
      !blamesAccount('StatefulSet.apps "kafka" is invalid: spec: Forbidden: updates to this field are forbidden'),
    );
  });

  it("does not claim that a ConfigMap or Secret which a pod lacks is in the state", () => {
    for (const kind of ["ConfigMap", "Secret"]) {
      const event = `MountVolume.SetUp failed for volume "own" : ${kind.toLowerCase()} "plugins" not found`;
      assert.match(
        findRemediesForError(event).join("\n"),
        new RegExp(`^A pod needs the ${kind} "plugins".* you must create it .*Otherwise .*--refresh[^\\n]+$`),
      );
      assert.match(
        findRemediesForError(`${kind.toLowerCase()}s "kafka" not found`).join("\n"),
        /^Somebody has deleted[^\n]+$/,
      );
    }
  });

  it("points to the Certificate for a missing Secret, which cert-manager may own", () => {
    assert.match(findRemediesForError('secret "kafka-tls" not found').join(), /`kubectl describe certificate`/);
    assert.doesNotMatch(findRemediesForError('configmap "plugins" not found').join(), /certificate/);
  });

  it("does not claim that somebody deleted a binding whose role is missing", () => {
    assert.match(
      findRemediesForError('rolebindings.rbac.authorization.k8s.io "kafka-volumes" not found').join("\n"),
      /^Either the binding "kafka-volumes" or the role [^\n]+$/,
    );
  });

  it("suggests rackAwareness.zones to a deployer who may not create the ClusterRole", () => {
    const refusal =
      'clusterroles.rbac.authorization.k8s.io "kafka-kafka-zone" is forbidden: User "tenant" cannot patch';
    assert.match(findRemediesForError(refusal).join(), /list the zones in rackAwareness\.zones/);
  });

  it("suggests different remedies for a full zone and for a node without a zone label", () => {
    const full = "0/4 nodes are available: 4 node(s) didn't match pod topology spread constraints";
    assert.match(findRemediesForError(`${full}.`).join("\n"), /^Every zone with room [^\n]+strict=false[^\n]+$/);
    assert.match(findRemediesForError(`${full} (missing required label).`).join("\n"), /^The pod needs [^\n]+$/);
  });

  it("reports drift only if no changes were expected", () => {
    const said = new Error("error: no changes were expected for preview but changes were proposed");
    assert.ok(classifyEngineFailure(said, context({ expectNoChanges: true })) instanceof UnexpectedChangesError);
    assert.ok(classifyEngineFailure(said, context()) instanceof EngineError);
  });

  it("lists the plan's manual changes with the drift", () => {
    const description = "Somebody has changed spec.type of Service kafka.";
    const change = { kind: "Service", name: "kafka", title: "Service kafka", path: "spec.type", description };
    const plans = [planWith({ manualChanges: [{ ...change, effect: "overwrites", keepsPods: false }] })];
    const drift = classifyEngineFailure(
      new Error("no changes were expected"),
      context({ expectNoChanges: true, plans }),
    );
    assert.ok(drift.message.includes(description), drift.message);
  });

  it("removes Pulumi's label from the message, because the caller adds its own", () => {
    const report = "code: 255\n stdout: \n stderr: error: could not create stack: no room\n err?: \n";
    assert.equal(classifyEngineFailure(new Error(report), context()).message, "could not create stack: no room");
    const missing = classifyEngineFailure(new Error("error: could not find plugin"), context());
    assert.match(missing.message, /^could not find plugin/);
  });

  it("reports a stack file with invalid YAML as a rule violation, with the line number", () => {
    const folder = mkdtempSync(join(tmpdir(), "errors-"));
    try {
      const stackFile = join(folder, "Pulumi.dev.yaml");
      writeFileSync(stackFile, "config:\n  a: [\n   b: }\n");
      const error = classifyEngineFailure(new Error("error: invalid YAML file: yaml: line 2"), context({ stackFile }));
      assert.ok(error instanceof RefusedByRuleError);
      assert.equal(error.problems[0]?.path, "Pulumi.dev.yaml:3");
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("reports a missing Pulumi CLI or plugin, with the remedy", () => {
    for (const said of ["spawn pulumi ENOENT", "no resource plugin 'pulumi-resource-random' found in the workspace"]) {
      const missing = classifyEngineFailure(new Error(said), context());
      assert.ok(missing instanceof EngineMissingError, said);
      assert.match(missing.message, /npx kafka-platform start dev/);
    }
  });

  it("reports a cancellation instead of the error that the cancelled engine printed", () => {
    assert.ok(
      classifyEngineFailure(new Error("spawn pulumi ENOENT"), context({ cancelled: true })) instanceof CancelledError,
    );
  });

  it("removes the stack trace from an exception", () => {
    assert.equal(stripStackTrace("Error: x\n    at f (a.ts:1:1)\n    at g (b.ts:2:2)"), "Error: x");
  });
});
