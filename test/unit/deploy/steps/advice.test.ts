/**
 * Follows what `status` prints during each change that takes several deployments. An application is restarted only when
 * the text says so, and must still be able to connect after every step.
 */
import assert from "node:assert/strict";
import { createProgram } from "../../../../cli/parser/program.ts";
import { signingCaGeneration, trustedCaGenerations } from "../../../../components/certificates/caRotation.ts";
import { clientCertificateSettings } from "../../../../components/certificates/clientSettings.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { Settings } from "../../../../components/settings.ts";
import { withValueAtPath } from "../../../../components/shared/settings/path.ts";
import { describeProcedure } from "../../../../deploy/status/deployed.ts";
import { selectNextStep } from "../../../../deploy/steps/statuses.ts";
import { listMultiStepProcedures } from "../../../../deploy/steps/steps.ts";
import { validPasswordGenerations } from "../../../../kafka/access/logins.ts";
import { listenerModeState } from "../../../../kafka/security/steps.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../../stacks/state/rules/check.ts";
import { stackWithClientCas } from "../../../support/settings/clientCaStacks.ts";
import { settings } from "../../../support/settings/deployments.ts";

const CERTIFICATES = stackWithClientCas({ orders: { certificate: true } });
const STACKS: Readonly<Record<string, SettingsInput>> = {
  security: { preset: "none", security: { mode: "plaintext" } },
  ca: CERTIFICATES,
  "client-ca": CERTIFICATES,
  passwords: CERTIFICATES,
  "user/app": CERTIFICATES,
  "user/orders": CERTIFICATES,
  kraft: { preset: "none", coordination: { mode: "zookeeper" }, kafka: { version: "3.9.2" } },
  quorum: { preset: "none" },
  controllers: { preset: "none", coordination: { quorum: "dynamic" }, controllers: { mode: "combined" } },
  upgrade: { preset: "none", kafka: { version: "4.1.2" } },
};

/** Returns why an application that started under `loaded` cannot connect now. */
function findOutages(loaded: Settings, now: Settings): string[] {
  const clientCa = ({ certificates }: Settings) => clientCertificateSettings(certificates).authority;
  const { used, alongside } = listenerModeState(now);
  const checks = {
    "its listener is closed": [used.mode, alongside?.mode].includes(loaded.security.mode),
    "it does not trust the brokers": trustedCaGenerations(loaded.certificates.authority).includes(
      signingCaGeneration(now.certificates.authority),
    ),
    "brokers do not trust its CA": trustedCaGenerations(clientCa(now)).includes(signingCaGeneration(clientCa(loaded))),
    "its generation is revoked": Object.entries(now.users.items).every(([name, { credential }]) =>
      validPasswordGenerations(credential).includes(loaded.users.items[name]?.credential.generation ?? 0),
    ),
  };
  return Object.entries(checks).flatMap(([outage, passes]) => (passes ? [] : [outage]));
}

/** Returns the procedure that a printed command selects. */
async function parseCommand(command: string): Promise<string> {
  let selected = "";
  const program = createProgram(({ name }, [, operand = name]) => {
    selected = operand;
    return Promise.resolve();
  });
  await program.parseAsync(command.split(" "), { from: "user" });
  return selected;
}

describe("the advice for a change in several steps", () => {
  it("is followed for every kind of change", () => {
    const offered = Object.values(STACKS).flatMap((input) => listMultiStepProcedures(settings(input)));
    assert.deepEqual(new Set(offered.map(({ name }) => name)), new Set(Object.keys(STACKS)));
  });

  for (const [name, start] of Object.entries(STACKS))
    it(`completes ${name} without cutting off an application`, async () => {
      let [input, loaded, steps] = [start, settings(start), 0];
      for (;;) {
        const before = settings(input);
        const procedures = listMultiStepProcedures(before);
        const procedure = procedures.find((candidate) => candidate.name === name);
        if (procedure?.forward === undefined || (steps > 0 && !procedure.isUnderWay)) break;
        const command = (verb: string, words?: string) => [verb, "prod", words].filter(Boolean).join(" ");
        const advice = describeProcedure(procedure, { command });
        if (/Before you take it, restart all/.test(advice.message)) loaded = before;
        const { changes } = selectNextStep(procedures, { name: await parseCommand(advice.command ?? "") });
        input = JSON.parse(
          JSON.stringify(
            changes.reduce((all, [path, value]) => withValueAtPath(all, path, value) as SettingsInput, input),
          ),
        ) as SettingsInput;
        enforceChangeRules(flattenAppliedSettings(before), settings(input));
        assert.deepEqual(findOutages(loaded, settings(input)), [], advice.message);
        assert.ok(++steps < 10);
      }
      assert.ok(steps >= 2);
    });
});
