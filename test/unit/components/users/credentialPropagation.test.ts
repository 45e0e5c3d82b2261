import assert from "node:assert/strict";
import { waitForCredentialPropagation } from "../../../../components/users/job/credentialPropagation.ts";

const credential = (login: string, change: "create" | "lock") => ({ kind: "credential", login, change }) as const;
const ACCESS = {
  passwords: new Map([["app", "secret"]]),
  brokerEndpoint: { brokers: ["a:1", "b:1", "c:1"], security: { protocol: "SASL_PLAINTEXT" } },
} as const;
const patient = () => ({ deadline: Date.now() + 60_000, say: () => undefined });

describe("the wait for new credentials", () => {
  it("lasts until every reachable broker accepts the credentials", async () => {
    const asked: string[] = [];
    await waitForCredentialPropagation(
      { actions: [credential("first", "create"), credential("app", "create"), credential("former", "lock")] },
      ACCESS,
      patient(),
      ({ brokers: [address = ""] }, login, password) => {
        asked.push(`${address} ${login} ${password}`);
        if (address === "c:1") return Promise.reject(new Error("connection refused"));
        return Promise.resolve(address === "a:1" || asked.filter((one) => one.startsWith(address)).length === 3);
      },
    );
    const times = (count: number, address: string) => Array.from({ length: count }, () => `${address} app secret`);
    assert.deepEqual(asked.toSorted(), [...times(1, "a:1"), ...times(3, "b:1"), ...times(1, "c:1")]);
  });

  it("fails with the address of a broker that has not accepted them by the deadline", async () => {
    const retry = { ...patient(), deadline: Date.now() };
    await assert.rejects(
      waitForCredentialPropagation({ actions: [credential("app", "create")] }, ACCESS, retry, ({ brokers }) =>
        Promise.resolve(brokers[0] !== "b:1"),
      ),
      /b:1 does not accept app yet/,
    );
  });

  it("is skipped if no credentials were created", async () => {
    const never = () => Promise.reject(new Error("asked"));
    await waitForCredentialPropagation({ actions: [credential("former", "lock")] }, ACCESS, patient(), never);
  });
});
