import assert from "node:assert/strict";
import {
  AuthenticationError,
  MultipleErrors,
  NetworkError,
  ProtocolError,
  ResponseError,
  TimeoutError,
  UserError,
} from "@platformatic/kafka";
import { registerNewerErrorCodes } from "../../../../kafka/client/errorCodes.ts";
import {
  backoffDelayMs,
  describeError,
  describeErrorCode,
  isTransientError,
  retryUntilDeadline,
  TransientError,
} from "../../../../kafka/client/retry.ts";

const certificate = Object.assign(new Error("self-signed certificate"), { code: "SELF_SIGNED_CERT_IN_CHAIN" });
const cutOff = new UserError("TLS handshake failed.", {
  cause: Object.assign(new Error("disconnected"), { code: "ECONNRESET" }),
});

describe("retry", () => {
  for (const [what, error, transient] of [
    [
      "a refused connection",
      new MultipleErrors("none", [new NetworkError("a", { cause: new Error("ECONNREFUSED") })]),
      true,
    ],
    ["a timeout", new TimeoutError("Request timed out"), true],
    ["a NOT_CONTROLLER error", new ProtocolError("NOT_CONTROLLER"), true],
    ["a TransientError", new TransientError("not yet"), true],
    ["a wrong password", new MultipleErrors("none", [new AuthenticationError("no"), new NetworkError("a")]), false],
    ["a certificate that fails verification", new NetworkError("a", { cause: certificate }), false],
    ["a broker that requires TLS", new UserError("Broker requires TLS."), false],
    ["a TLS handshake that a broker cuts off", new NetworkError("a", { cause: cutOff }), true],
    ["an invalid config", new ProtocolError("INVALID_CONFIG"), false],
    ["any other error", new Error("bug"), false],
  ] as const) {
    it(`${transient ? "tries again" : "gives up at once"} for ${what}`, () => {
      assert.equal(isTransientError(error), transient);
    });
  }

  it("doubles its delay up to a limit, with a jitter of plus or minus 50 %", () => {
    const pace = { first: 100, longest: 1_000 };
    assert.deepEqual(
      [0, 1, 2, 3, 4, 40].map((round) => backoffDelayMs(round, pace, () => 0.5)),
      [100, 200, 400, 800, 1_000, 1_000],
    );
    assert.deepEqual(
      [0, 0.999].map((random) => Math.round(backoffDelayMs(0, pace, () => random))),
      [50, 150],
    );
  });

  it("repeats an attempt until it succeeds", async () => {
    let left = 2;
    const attempt = () => (left-- > 0 ? Promise.reject(new TransientError("not yet")) : Promise.resolve("done"));
    const retry = { deadline: Date.now() + 5_000, say: () => undefined };
    assert.equal(await retryUntilDeadline("it", retry, attempt, { first: 1, longest: 1 }), "done");
  });

  it("logs the reason and duration of the wait after a second, but not at every attempt", async () => {
    const said: string[] = [];
    const retry = { deadline: Date.now() + 2_500, say: (line: string) => said.push(line) };
    const attempt = () => Promise.reject(new NetworkError("connect ECONNREFUSED"));
    await assert.rejects(retryUntilDeadline("brokers at k:1", retry, attempt, { first: 100, longest: 100 }), {
      message: /^brokers at k:1: gave up after \d s: connect ECONNREFUSED$/,
    });
    assert.deepEqual(said, ["waiting for brokers at k:1 (1 s): connect ECONNREFUSED"]);
  });

  it("does not retry a permanent error", async () => {
    let calls = 0;
    const attempt = () => {
      calls += 1;
      return Promise.reject(new Error("wrong"));
    };
    await assert.rejects(retryUntilDeadline("it", { deadline: Date.now() + 5_000, say: () => undefined }, attempt), {
      message: "wrong",
    });
    assert.equal(calls, 1);
  });

  it("reports the innermost cause only once", () => {
    const refused = new Error("connect ECONNREFUSED 10.0.0.1:9092");
    const layers = new MultipleErrors("Cannot connect to any broker.", [
      new NetworkError("Connection failed", { cause: refused }),
      new NetworkError("Connection failed", { cause: refused }),
    ]);
    assert.equal(describeError(layers), refused.message);
    assert.equal(describeError("text"), "text");
  });

  it("knows error codes that are newer than the client library, so that the broker's message is kept", () => {
    registerNewerErrorCodes();
    assert.equal(describeErrorCode(136, "no 103"), "CONTROLLER_ID_NOT_REGISTERED: no 103");
    const response = { errorCode: 136 };
    assert.equal(new ResponseError(94, 0, { "/": [136, "no 103"] }, response)["response"], response);
  });

  it("describes a protocol error by its name and the broker's message", () => {
    assert.equal(
      describeErrorCode(40, "Unknown topic config name: foo"),
      "INVALID_CONFIG: Unknown topic config name: foo",
    );
    assert.match(describeErrorCode(36, null), /^TOPIC_ALREADY_EXISTS: ./);
    assert.equal(describeErrorCode(9_999, null), "error 9999");
  });
});
