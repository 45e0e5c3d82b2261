import assert from "node:assert/strict";
import { createSecretRedactor, redactedValidationErrors } from "../../../../compat/adapters/connectSecrets.ts";

describe("the released functions hideSecrets and reasonsOf", () => {
  it("replace a revealed secret with its reference, and withhold the reason for a password", () => {
    const config = { url: "db/${secret:a:name}", password: "${secret:a:password}" };
    const url = { key: "url", value: "db/shop", errors: ["no database shop"] };
    const password = { key: "password", value: "[hidden]", errors: ["opensesame is too short"] };
    const hide = createSecretRedactor(config, [url, password]);
    assert.deepEqual(redactedValidationErrors(config, url, hide), ["no database ${secret:a:name}"]);
    assert.match(redactedValidationErrors(config, password, hide).join(), /^the plugin rejects the value/);
  });
});
