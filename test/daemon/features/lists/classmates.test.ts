// Tests over the API which groups the newcomers of a list join, and what the preview says of the people it lacks.
import assert from "node:assert/strict";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { runQuoinInProcess } from "#test/daemon/cli/quoin.ts";
import { openSchool } from "./school-fixture.ts";

const head = "Login;Class";
const inClass = (name: string, logins: string): string[] =>
  logins.split(" ").map((login) => `${login};${name}`);

/** Four pupils in 7A, one of whom sings, and three teachers in Science. */
async function openClasses() {
  const school = await openSchool();
  await school.send(
    "imports",
    "Login;Class;Groups",
    ...inClass("7A;Pupils,Year 7", "ann ben cat"),
    "dan;7A;Pupils,Year 7,Choir",
    ...inClass("Science;Staff", "tom una val"),
  );
  return school;
}

test("a list of only newcomers puts each into the groups of their class, and names those who get none", async () => {
  for (const route of ["imports", "imports?recall=true"]) {
    await using school = await openClasses();
    const { keptGroups, withoutGroup } = await school.send(
      route,
      head,
      "eve;7A",
      "fay;7 a",
      "wes;Science",
      "gus;8B",
    );
    assert.deepEqual(school.groupsOf("eve", "fay", "wes", "gus"), [
      "Pupils,Year 7",
      "Pupils,Year 7",
      "Staff",
      "",
    ]);
    assert.partialDeepStrictEqual(keptGroups, [
      { name: "Pupils", joining: 2 },
      { name: "Year 7", joining: 2 },
      { name: "Staff", joining: 1 },
    ]);
    assert.deepEqual(withoutGroup, { n: 1, names: ["gus"] });
  }
});

test("a newcomer joins no group that was declined, of another kind of people, or that a former product lacked", async () => {
  await using school = await openClasses();
  await school.send("imports?keep=Pupils", head, "eve;7A");
  const { data } = school.it;
  await writeFile(join(data, "new.csv"), `${head}\nwes;Science`);
  const { stdout } = await runQuoinInProcess(["import", join(data, "new.csv"), "--keep", "", "--data", data]);
  assert.match(stdout, /1 newcomer is in no group: wes/);
  await school.send("imports?group=Staff", head, "xia;7A");
  assert.deepEqual(school.groupsOf("eve", "wes", "xia"), ["Pupils", "", "Staff"]);
  await using moved = await openClasses();
  await moved.send("imports?from=papercut", head, "eve;7A");
  assert.deepEqual(moved.groupsOf("eve"), [""]);
});

test("beside a column of groups, a newcomer gets only the class's group of pupils or staff", async () => {
  await using school = await openClasses();
  await school.setUnit({ kind: "group", name: "Pupils", audience: "pupils" });
  await school.send("imports?recall=true", "Login;Class;Groups", "eve;7A;Latin");
  await school.send("imports?recall=true", "Login;Groups", "fay;Year 7");
  assert.deepEqual(school.groupsOf("eve", "fay"), ["Latin,Pupils", "Year 7,Pupils"]);
});

test("when a class moves up, a newcomer joins the groups of the new classmates, not those of the room", async () => {
  await using school = await openClasses();
  await school.send("imports", head, ...inClass("8A", "ann ben cat dan eve"), "fay;7A");
  assert.deepEqual(school.groupsOf("eve", "fay"), ["Pupils,Year 7", ""]);
});

test("the preview names the people whom a list lacks, unless it has only a few of their class", async () => {
  await using school = await openClasses();
  const listAbsent = async (route: string, logins: string) =>
    (await school.send(route, head, ...inClass("7A", logins))).absent;
  assert.deepEqual(await listAbsent("imports/preview", "ann ben cat"), { n: 1, names: ["dan"] });
  assert.equal(await listAbsent("imports/preview", "ann eve"), undefined);
  assert.equal(await listAbsent("school-year/preview?group=Pupils", "ann ben cat"), undefined);
});
