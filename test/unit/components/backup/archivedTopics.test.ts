/** Tests which topic is restored if several archived topics had the same name. */
import assert from "node:assert/strict";
import { readArchivedPartitions } from "../../../../components/backup/job/archive/inspect.ts";
import { ARCHIVE_START_MS, emptyArchive, type MemoryArchive } from "../../../support/fakes/archives.ts";

describe("the record archive", () => {
  let archive: MemoryArchive;
  beforeEach(() => {
    archive = emptyArchive();
  });

  it("stores a recreated topic separately, and restores the deleted topic only by its id", async () => {
    archive.append("a", "b", "c");
    await archive.run();
    archive.log.make("orders", "second", 2);
    archive.log.append("orders", 1, [{ time: ARCHIVE_START_MS + 1, value: "d" }]);
    await archive.run();
    assert.deepEqual(
      (await readArchivedPartitions(archive.store)).map(({ topicId, records }) => [topicId, records]),
      [
        ["first", 3],
        ["second", 1],
      ],
    );
    const { lines } = await archive.restore("copy");
    assert.deepEqual(archive.valuesIn("copy"), [[], ["d"]]);
    assert.match(lines.join("\n"), /not included: 3 records of another topic with the same name\. .* use --id first/);
    await archive.restore("older", { id: "first" });
    assert.deepEqual(archive.valuesIn("older"), [["a", "b", "c"], []]);
  });

  it("restores the topic in the newest backup if two topics with the same name have the same records", async () => {
    for (const [index, topicId] of ["first", "second"].entries()) {
      archive.log.make("orders", topicId, 1);
      archive.append("a", "b");
      await archive.run();
      await archive.backUp(`2027-01-0${index + 1}T00-00-00Z-0001`, topicId);
    }
    const { lines } = await archive.restore("copy");
    assert.match(lines.join("\n"), /not included: 2 records of another topic with the same name\. .* use --id first/);
  });

  it("chooses the topic by the selected backup, and ignores a topic that a later cluster created", async () => {
    const [former, lost, later] = [1, 2, 3].map((day) => `2027-01-0${day}T00-00-00Z-0001`);
    // The second cluster restored its topic from the first cluster's, and was lost before that topic was fully
    // archived.
    for (const [id, backup, ...values] of [
      ["first", former, "a", "b"],
      ["restored", lost, "a"],
      ["mistaken", later, "a", "b", "c"],
    ] as const) {
      archive.log.make("orders", id, 1);
      const records = values.map((value, index) => ({ time: ARCHIVE_START_MS + index, value }));
      archive.log.append("orders", 0, records);
      await archive.run();
      await archive.backUp(backup ?? "", id);
    }
    archive.log.topics.delete("orders");
    for (const [to, backup, last] of [
      ["of former", former, "b"],
      ["of lost", lost, "b"],
      ["of later", later, "c"],
      ["of none", "2026-01-01T00-00-00Z-0001", "c"],
    ] as const) {
      await archive.restore(to, { backup });
      assert.equal(archive.valuesIn(to)?.[0]?.at(-1), last, to);
    }
  });

  it("warns about a newer topic with the same name that no backup lists", async () => {
    const [before, after] = [1, 3].map((day) => `2027-01-0${day}T00-00-00Z-0001`);
    for (const [index, id] of ["backed up", "made anew"].entries()) {
      archive.log.make("orders", id, 1);
      archive.log.append("orders", 0, [{ time: ARCHIVE_START_MS + index, value: id }]);
      await archive.run();
      if (index === 0) await archive.backUp(before ?? "", id);
    }
    const { lines } = await archive.restore("copy", { backup: before });
    assert.deepEqual(archive.valuesIn("copy"), [["backed up"]]);
    assert.match(lines.join("\n"), /^! not included: 1 record of .* --id made anew\. .* no backup lists it/m);
    await archive.backUp(after ?? "", "made anew");
    const { lines: known } = await archive.restore("copy of known", { backup: before });
    assert.match(known.join("\n"), /^ {2}not included: 1 record of .* --id made anew$/m);
  });
});
