// Tests over the API that a list without logins asks whether a leaver and a newcomer are the same person.
import assert from "node:assert/strict";
import { test } from "node:test";
import { openSchool } from "./school-fixture.ts";

const head = "Surname;Forename;Class";
const year = "school-year?group=pupils&leave=4000000000000";
const classmates = (name: string): string[] =>
  ["Ash;Ben", "Bell;Cat", "Cole;Dan"].map((each) => `${each};${name}`);

interface Checked {
  readonly toCheck: readonly { kind: string; row: number; candidates: readonly { login: string }[] }[];
}

const listDoubts = ({ toCheck }: Checked): string[] =>
  toCheck.flatMap(({ kind, row, candidates }) =>
    kind === "doubt" ? `${row} ${candidates.map(({ login }) => login)}` : [],
  );

test("Smith who is now Smith-Carter neither leaves nor comes until the answer, and then keeps her account", async () => {
  await using school = await openSchool();
  await school.send(year, head, "Smith;Anna;7A", ...classmates("7A"));
  const { id } = school.user("anna.smith") ?? assert.fail();
  const next = [head, "Smith-Carter;Anna;8A", ...classmates("8A")];
  const asked = await school.send(year, ...next);
  assert.deepEqual([listDoubts(asked), asked.added, asked.left], [["2 anna.smith"], 0, 0]);
  const parted = await school.send("school-year/preview?group=pupils&leave=4000000000000&same=2=", ...next);
  assert.deepEqual([parted.added, parted.leavers], [1, 1]);
  await school.send(`${year}&same=2=anna.smith`, ...next);
  assert.partialDeepStrictEqual(school.user("anna.smith"), {
    id,
    name: "Anna Smith-Carter",
    department: "8A",
  });
  assert.equal((await school.send(year, ...next)).unchanged, 4);
});

test("a word more or less is asked about anywhere, and one shared word among the leaver's classmates", async () => {
  await using school = await openSchool();
  await school.send("imports", head, "Smith;Anna;7A", "Van der Berg;Tim;7A", ...classmates("7A"));
  const ask = async (...rows: string[]) => listDoubts(await school.send("imports/preview", head, ...rows));
  assert.deepEqual(await ask("Smith;Anna Maria;9C", "Van Berg;Tim;9C"), [
    "2 anna.smith",
    "3 tim.van-der-berg",
  ]);
  assert.deepEqual(await ask("Vanderberg;Tim;9C"), ["2 tim.van-der-berg"]);
  assert.deepEqual(await ask("Carter;Anna;8A", "Smith;Ana;8A", ...classmates("8A")), [
    "2 anna.smith",
    "3 anna.smith",
  ]);
  assert.deepEqual(
    await ask("Smith;Tom;6A", "Jones;Eva;8A", ...classmates("8A")),
    [],
    "a brother, and a stranger",
  );
  assert.deepEqual(await ask("Carter;Anna;7A"), [], "nobody leaves by a list of newcomers");
  assert.deepEqual(await ask("Smith-Carter;Anna;7A", "Smith;Anna;7A"), [], "both are in the list");
});

test("another birth date makes a similar name a newcomer's", async () => {
  await using school = await openSchool();
  await school.send("imports", "Surname;Forename;DOB", "Smith;Anna;2014-03-24");
  const { added } = await school.send("imports", "Surname;Forename;DOB", "Smith-Carter;Anna;2016-05-17");
  assert.equal(added, 1);
});
