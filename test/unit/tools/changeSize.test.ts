import assert from "node:assert/strict";
import { describeChangeSize } from "../../../tools/ci/changeSize.ts";
import { PlanRepository } from "../../support/reporting/planRepository.ts";

describe("the size of a change", () => {
  it("counts the lines of source, tests and pages, and the new and removed settings and rules", () => {
    const repository = new PlanRepository();
    try {
      repository.write("kafka/a.ts", "a\nb\n");
      repository.write("docs/settings.md", "| `kafka.old` | Old. |\n| `kafka.kept` | Before. |\n");
      const base = repository.commit();
      repository.write("kafka/a.ts", "a\nc\nd\n");
      repository.write("test/a.test.ts", "a\n");
      repository.write("docs/settings.md", "| `kafka.kept` | After. |\n| `kafka.a` | New. |\n| `kafka.b` | New. |\n");
      repository.write("docs/rules.md", "| `new-rule` | New. |\n");
      repository.commit();
      assert.deepEqual(describeChangeSize(repository.root, base).slice(1), [
        "  Lines of source: 2 added, 1 removed",
        "  Lines of tests: 1 added, 0 removed",
        "  Lines of documentation: 4 added, 2 removed",
        "  Settings: 2 added, 1 removed",
        "  Rules: 1 added, 0 removed",
      ]);
    } finally {
      repository.remove();
    }
  });
});
