import assert from "node:assert/strict";
import { redactEngineOutput } from "../../../../deploy/engine/redact.ts";

describe("deploy: the redaction of secrets", () => {
  it("hides the values of environment variables that look like secrets, but not file paths", () => {
    const env = {
      PULUMI_CONFIG_PASSPHRASE: "correct horse",
      PULUMI_CONFIG_PASSPHRASE_FILE: "/etc/pass",
      AWS_TOKEN: "x",
    };
    assert.equal(redactEngineOutput("incorrect: correct horse in /etc/pass", env), "incorrect: [secret] in /etc/pass");
  });

  it("hides text that looks like a credential", () => {
    const text = `sasl.jaas.config=… username="a" password="b c"; Authorization: Bearer abc.def AKIAABCDEFGHIJKLMNOP`;
    const clean = redactEngineOutput(text, {});
    assert.doesNotMatch(clean, /b c|abc\.def|AKIA/);
    assert.match(clean, /username="a"/);
  });

  it("does not hide the error message about a setting that refers to a Secret", () => {
    const line = "[mirror-without-login] mirrorMaker.clusters.dr.secret: found nothing with SASL_SSL, expected a name";
    assert.equal(redactEngineOutput(line, {}), line);
  });

  it("hides nothing for a variable that only refers to a secret", () => {
    const text = "This deployment deletes data:";
    assert.equal(redactEngineOutput(text, { PULL_SECRET_NAME: "data", REGISTRY_TOKEN_USER: "deletes" }), text);
  });

  it("hides a short passphrase as a word, but not inside another word or a name", () => {
    assert.equal(
      redactEngineOutput('This deployment of deploy-logs rejects "deploy".', { PULUMI_CONFIG_PASSPHRASE: "deploy" }),
      'This deployment of deploy-logs rejects "[secret]".',
    );
  });

  it("hides a long token, and a short one that is no word, anywhere", () => {
    for (const token of ["averylongtokenofletters", "x7Gq2"])
      assert.equal(redactEngineOutput(`GET /v1/id${token}abc`, { CI_JOB_TOKEN: token }), "GET /v1/id[secret]abc");
  });

  it("shows a Job's line about a topic whose name ends like a secret, and still hides a token", () => {
    for (const line of [
      "auth.token: deleted, with all its records",
      "reset-password: retention.ms 7d → 1d: older records are deleted",
      "secret: Kafka has this topic, the stack file says absent.",
    ])
      assert.equal(redactEngineOutput(line, {}), line);
    assert.equal(redactEngineOutput("token: abc123", {}), "token: [secret]");
    assert.equal(redactEngineOutput("token: deletedabc123", {}), "token: [secret]");
  });
});
