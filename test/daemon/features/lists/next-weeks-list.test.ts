// Tests over the API that a list which comes again is read as before, and takes away nothing that Quoin gave.
import assert from "node:assert/strict";
import { test } from "node:test";
import { requestApi } from "#test/daemon/http/api-fixture.ts";
import { openSchool } from "./school-fixture.ts";

const head = "Login;Groups";

test("pupils stay in the group that their list was given, and a newcomer joins it in the console", async () => {
  await using school = await openSchool();
  const { send, groupsOf } = school;
  await send("imports?group=Pupils", head, "ann;Y7", "ben;Y8");
  const again = await send("imports", head, "ann;Y7", "ben;Y9");
  assert.deepEqual([again.unchanged, groupsOf("ann", "ben")], [1, ["Y7,Pupils", "Y9,Pupils"]]);
  const longer = await send("imports?recall=true", head, "ann;Y7", "ben;Y9", "eve;Y7");
  assert.deepEqual(longer.keptGroups, [{ name: "Pupils", title: "Pupils", staying: 2, joining: 1 }]);
  await send("imports?recall=true", head, "tom;Maths");
  assert.deepEqual(groupsOf("eve", "tom"), ["Y7,Pupils", "Maths"], "a list of other people joins nothing");
});

test("a script that sets groups on purpose replaces them", async () => {
  await using school = await openSchool();
  const { send, groupsOf } = school;
  await send("imports?group=Pupils", head, "ann;Y7", "ben;Y7", "cat;Y7", "dan;Y7", "eve;Y7");
  await send("imports", head, "ann;Pupils", "ben;Alumni");
  await send("imports", "User;Group", "cat;Alumni");
  await send("imports?group=Staff", head, "dan;Maths");
  await send("imports?keep=", head, "eve;Alumni");
  assert.deepEqual(groupsOf("ben", "cat", "dan", "eve"), ["Alumni", "Alumni", "Maths,Staff", "Alumni"]);
});

test("a list may use the titles that the console shows, and its preview names the units that are new", async () => {
  await using school = await openSchool();
  const { send, user, setUnit } = school;
  await setUnit({ kind: "department", name: "sci", title: "Sciences" });
  await setUnit({ kind: "group", name: "eleves", title: "Élèves du lycée" });
  await setUnit({ kind: "activity", name: "2421", title: "Bridge" });
  const file = [
    "Login;Department;Groups;Activities",
    "ann;Sciences;eleves du lycee;Bridge",
    "ben;Arts;Choir;*",
  ];
  assert.deepEqual((await send("imports/preview", ...file)).newUnits, [
    { kind: "department", name: "Arts" },
    { kind: "group", name: "Choir" },
  ]);
  await send("imports", ...file);
  assert.partialDeepStrictEqual(user("ann"), { department: "sci", groups: ["eleves"], activities: ["2421"] });
});

test("a department is one department however its accents are saved", async () => {
  await using school = await openSchool();
  await school.send("imports", "Login;Department", "ann;Théâtre", `ben;${"Théâtre".normalize("NFD")}`);
  assert.deepEqual([school.user("ann")?.department, school.user("ben")?.department], ["Théâtre", "Théâtre"]);
});

test("the heading of a list of one column becomes no activity", async () => {
  await using school = await openSchool();
  const preview = (...lines: string[]) => school.send("imports/accounts/preview", ...lines);
  assert.equal((await preview("Activity", "Chess", "Choir")).added, 2);
  assert.equal((await preview("Chess", "Project", "Choir")).added, 3);
});

test("a closed activity that comes back into the list is named, and reopens only on request", async () => {
  await using school = await openSchool();
  const { send } = school;
  const listClosed = () =>
    school.it.box.deps.accounting
      .query({ name: "units", kind: "activity" })
      .flatMap(({ unit }) => (unit.closed ? unit.name : []))
      .sort();
  const whole = ["Code,Name,Status", "2401,Mill,", "2402,Quay,", "2403,Barn,On hold", "2404,Pier,Closed"];
  await send("imports/accounts", ...whole);
  await send("imports/accounts?closeMissing=true", ...whole.slice(0, 2));
  const { returning, refused } = await send("imports/accounts", ...whole);
  assert.deepEqual([returning, refused], [{ n: 1, names: ["2402 · Quay"] }, []]);
  assert.deepEqual(listClosed(), ["2402", "2403", "2404"]);
  assert.equal((await send("imports/accounts?reopenReturning=true", ...whole)).changed, 1);
  assert.deepEqual(listClosed(), ["2403", "2404"]);
});

test("a list of people names an activity by its code", async () => {
  await using school = await openSchool();
  await school.setUnit({ kind: "activity", name: "Library", code: "2421" });
  await school.send("imports", "Login;Activities", "ann;2421");
  assert.deepEqual(school.user("ann")?.activities, ["Library"]);
});

test("chosen columns are recalled by their headings in any order, and a new heading is named", async () => {
  await using school = await openSchool();
  const { send, user } = school;
  await send(
    "imports?headerRow=1&columns=login,name,department,",
    "Who;Called;Set;House",
    "ann;Ann Ash;7A;Red",
  );
  const moved = await send("imports?recall=true", "Set;Who;House;Called", "8A;ann;Red;Ann Ash");
  assert.deepEqual([moved.recalled.unknown, user("ann")?.department], [[], "8A"]);
  const wider = await send("imports/preview?recall=true", "Who;Called;Set;House;Bus", "ann;Ann Ash;8A;Red;4");
  assert.deepEqual([wider.recalled.unknown, wider.unchanged], [["Bus"], 1]);
  const unasked = await send("imports/preview", "Who;Called;Set;House", "ann;Ann Ash;7A;Red");
  assert.deepEqual([unasked.recalled, unasked.headerRow], [undefined, 0]);
});

test("a remedy keeps people in a group that they had through another, and the next list repeats it", async () => {
  await using school = await openSchool();
  const { send, groupsOf, setUnit } = school;
  await setUnit({ kind: "group", name: "Y7", parents: ["Juniors"] });
  await send("imports", head, "ann;Y7", "ben;Staff");
  const { consequences } = await send("imports/preview", head, "ann;Y8");
  assert.partialDeepStrictEqual(consequences.lines, [{ record: "user", field: "groups", count: 1 }]);
  await send("imports?recall=true&keep=Juniors", head, "ann;Y8", "ben;Staff");
  await send("imports?recall=true", head, "ann;Y9", "ben;Staff");
  assert.deepEqual(groupsOf("ann", "ben"), ["Y9,Juniors", "Staff"]);
});

test("a group that is removed is no longer remembered", async () => {
  await using school = await openSchool();
  const { accounting } = school.it.box.deps;
  await school.send("imports?group=Pupils", head, "ann;Y7");
  const listGiven = () =>
    accounting.query({ name: "remembered-lists" }).flatMap((list) => list.givenGroups ?? []);
  assert.deepEqual(listGiven(), ["Pupils"]);
  await accounting.execute({
    name: "remove-unit",
    by: { kind: "operator", name: "cli" },
    kind: "group",
    unit: "Pupils",
  });
  assert.deepEqual(listGiven(), []);
});

for (const [kind, heads, leaver, newcomer] of [
  ["logins", "Login;Card", "lgarcia;04A1B2C3", "tom;04A1B2C4"],
  ["addresses", "Email;Card", "linda@office.example;04A1B2C3", "rbrown@office.example;04A1B2C4"],
  ["names", "Name;Card", "Linda Garcia;04A1B2C3", "Tom Garcia;04A1B2C4"],
  ["names and logins", "Login;Name", "lgarcia;Linda Garcia", "rbrown;Rita Bell"],
  ["names and addresses", "Name;Email", "Lin Garcia;linda@office.example", "Rita Bell;rb@office.example"],
] as const)
  test(`a list of ${kind} that still has a leaver adds only the newcomer, until the operator answers`, async () => {
    await using school = await openSchool();
    const staff = ["lgarcia;Linda Garcia;linda@office.example", "rbrown;Robert Brown;rb@office.example"];
    await school.send("imports", "Login;Name;Email", ...staff);
    assert.equal((await school.send("imports/preview", heads, leaver)).formerlyClosed, undefined);
    for (const login of ["lgarcia", "rbrown"])
      assert.equal((await requestApi(school.it.web, "DELETE", `/api/v1/users/${login}`)).status, 200);
    const { added, formerlyClosed, toCheck } = await school.send("imports", heads, leaver, newcomer);
    assert.deepEqual(
      {
        added,
        formerlyClosed,
        asked: toCheck?.map(({ kind, row }: { kind: string; row: number }) => [kind, row]),
      },
      { added: 1, formerlyClosed: [{ row: 2, name: "Linda Garcia" }], asked: [["doubt", 2]] },
    );
    assert.equal((await school.send("imports?same=2=", heads, leaver)).added, 1);
  });

test("a list whose import was undone adds its people again", async () => {
  await using school = await openSchool();
  const rows = ["Login;Name", "lgarcia;Linda Garcia"] as const;
  const { id } = await school.send("imports", ...rows);
  assert.equal((await requestApi(school.it.web, "DELETE", `/api/v1/imports/${id}`)).status, 200);
  assert.equal((await school.send("imports", ...rows)).added, 1);
});

test("a leaver's namesake with another birth date is a newcomer", async () => {
  await using school = await openSchool();
  const heads = "Name;Date of birth";
  await school.send("imports", heads, "Linda Garcia;2010-03-14");
  assert.equal((await requestApi(school.it.web, "DELETE", "/api/v1/users/linda.garcia")).status, 200);
  assert.equal((await school.send("imports", heads, "Linda Garcia;2010-03-14")).added, 0);
  assert.equal((await school.send("imports", heads, "Linda Garcia;2015-09-21")).added, 1);
});
