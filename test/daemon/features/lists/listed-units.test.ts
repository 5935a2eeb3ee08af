// Tests which department, group or activity a list of people means by a text.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ListedUnits } from "#features/lists/listed-units.ts";
import { requestApi, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { openSchool } from "./school-fixture.ts";

test("a list of people means the activity that has a code today, and else the one with that name", async () => {
  await using it = await startFurnishedApi();
  const save = (name: string, code: string) =>
    requestApi(it.socket, "PUT", `/api/v1/activities/${name}`, { body: { code } });
  const readName = async (text: string) =>
    (await ListedUnits.read(it.box.deps.accounting)).toName("activity", text);
  await save("27-002", "28-100");
  assert.deepEqual([await readName("27-002"), await readName("28-100")], ["27-002", "27-002"]);
  await save("Tannery", "27-002");
  assert.equal(await readName("27-002"), "Tannery");
});

const head = "Login;Class";

async function openClasses() {
  const school = await openSchool();
  await school.send("imports", head, "ann;5A", "ben;5A", "cat;5A", "dan;6A", "tom;MATH");
  return {
    ...school,
    rename: (name: string, title: string) => school.setUnit({ kind: "department", name, title }),
    classesOf: (...logins: string[]) => logins.map((login) => school.user(login)?.department),
  };
}

test("names that differ only as typing does are one department, in a list, on a person's page and in an action", async () => {
  await using school = await openClasses();
  const rows = ["a;5a", "b;5 A", "c;5–A", "d;L'Été", "e;l’ete", "f;1-11", "g;11-1"];
  const { newUnits } = await school.send("imports", head, ...rows);
  assert.deepEqual(school.classesOf(..."abcdefg"), ["5A", "5A", "5A", "L'Été", "L'Été", "1-11", "11-1"]);
  assert.equal(newUnits.length, 3);
  await requestApi(school.it.web, "POST", "/api/v1/users", { body: { login: "eve", department: "5-a" } });
  await requestApi(school.it.web, "PATCH", "/api/v1/users/ann", { body: { department: "math" } });
  const act = { users: [school.user("dan")?.id], what: { act: "department", department: "5 a" } };
  await requestApi(school.it.web, "POST", "/api/v1/users/acts", {
    body: act,
    headers: { "idempotency-key": "move-dan-to-5a" },
  });
  assert.deepEqual(school.classesOf("eve", "ann", "dan"), ["5A", "MATH", "5A"]);
});

test("the code 2401.0 is 2401, in a list of activities and in one of people", async () => {
  await using school = await openSchool();
  await school.send("imports/accounts", "Code;Name", "2401;Mill");
  const { added, missing } = await school.send("imports/accounts", "Code;Name", "2401.0;Mill", "2402.0;Quay");
  assert.deepEqual([added, missing.n], [1, 0]);
  await school.send("imports", "Login;Activities", "ann;2401.0|2402");
  assert.deepEqual(school.user("ann")?.activities, ["2401", "2402"]);
});

test("after 5A is renamed 4A, the new 5A is another class, also for later lists and a year on", async () => {
  await using school = await openClasses();
  await school.rename("5A", "4A");
  const { newUnits } = await school.send("imports", head, "eve;5A", "fay;5a", "gus;4A");
  assert.deepEqual(newUnits, [{ kind: "department", name: "5A (2)" }]);
  await school.send("imports", head, "ann;4A", "ben;4A", "cat;5A", "eve;5A");
  assert.deepEqual(school.classesOf("ann", "gus", "cat", "eve", "fay"), [
    "5A",
    "5A",
    "5A (2)",
    "5A (2)",
    "5A (2)",
  ]);
  await school.rename("5A", "3A");
  await school.rename("5A (2)", "4A");
  await school.send("imports", head, "hal;5A", "ian;4A");
  assert.deepEqual(school.classesOf("hal", "ian"), ["5A (3)", "5A (2)"]);
});

test("where every class is renamed, a row goes to the class that is shown under its name", async () => {
  await using school = await openClasses();
  await school.rename("5A", "4A");
  await school.rename("6A", "5A");
  await school.send("imports", head, "eve;5A");
  assert.deepEqual(school.classesOf("eve"), school.classesOf("dan"));
});

test("a register may go on using the name of a department that has got a title", async () => {
  await using school = await openClasses();
  await school.rename("5A", "4A");
  await school.rename("MATH", "Mathematics");
  const { changed, formerNames } = await school.send(
    "imports",
    head,
    "ann;5A",
    "ben;5A",
    "eve;5A",
    "una;MATH",
  );
  assert.deepEqual([changed, school.classesOf("eve", "una")], [0, ["5A", "MATH"]]);
  assert.deepEqual(formerNames, [{ name: "MATH", title: "Mathematics" }]);
});
