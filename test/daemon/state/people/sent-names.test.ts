// Tests which person a name means that a computer sends with a job.
import assert from "node:assert/strict";
import { test } from "node:test";
import { defined } from "#domain/defined.ts";
import type { ProviderName, SourceName, UserId } from "#domain/ids.ts";
import type { Domains } from "#domain/people/login.ts";
import type { User } from "#domain/people/user.ts";
import { hourMs } from "#domain/time-units.ts";
import { readWindowsName } from "#features/sign-in/providers/attributes.ts";
import { PeopleIndex } from "#state/people/people-index.ts";
import { findTypedName, matchSentName } from "#state/queries/people/name-lookup.ts";
import type { StateReader } from "#state/storage/reader.ts";
import { operator as by, createSchool } from "../school.ts";
import { box } from "../world.ts";

function createSite(domains: Domains = "any") {
  const world = createSchool();
  const people = new PeopleIndex();
  const read = (): StateReader => {
    for (const user of world.scan("/q/user/")) people.put(user, undefined);
    return { ...world.reader, people, domains };
  };
  return {
    world,
    read,
    add: (login: string, displayName = login, more: Pick<User, "windowsNames" | "kind"> = {}): UserId =>
      world.must({ name: "add-user", by, user: login as UserId, login, displayName, limited: true, ...more })
        .id,
    /** Returns the function that imports a person from the new source. */
    addSource(name: string, domains: readonly string[] = []) {
      const source = name as SourceName;
      world.must({ name: "set-source", by, source: { name: source, kind: "cloud", domains } });
      world.must({ name: "begin-run", by, source, run: 1, box, full: true });
      return (login: string, windowsNames?: string, personId = `${name}-${login}`): User => {
        const user = personId as UserId;
        const person = {
          user,
          returning: user,
          personId,
          login,
          fields: defined({ name: "Somebody", windowsNames }),
        };
        return world.must({ name: "sync-person", by, source, run: 1, digest: "1", adopts: true, ...person })
          .user;
      };
    },
    close: (user: UserId) => world.must({ name: "close-user", by, user, jobs: [], reason: "left" }),
    /** Takes a login, "several" or "nobody" for each sent name. */
    assertOwners(expected: Readonly<Record<string, string>>): void {
      for (const [sent, owner] of Object.entries(expected)) {
        const match = matchSentName(read(), sent);
        assert.equal(match.fits === "one" ? match.user.login : match.fits, owner, sent);
      }
    },
  };
}

test("a Windows account comes before another person's login, but only with its domain", () => {
  const { addSource, add, assertOwners, read, close } = createSite();
  const sync = addSource("entra", ["LYCEE"]);
  const paul = sync("paul.martin", "pmartin@ad.school.example");
  sync("pmartin", "pmartin2@ad.school.example");
  for (const login of ["tom", "eva"]) add(login, login, { windowsNames: `SCHOOL\\${login}` });
  assertOwners({
    "SCHOOL\\pmartin": "paul.martin",
    "lycee\\PMartin": "paul.martin",
    "AzureAD\\pmartin": "paul.martin",
    "pmartin@ad.school.example": "paul.martin",
    "SCHOOL\\pmartin2": "pmartin",
    pmartin2: "pmartin",
    pmartin: "several",
    "DESKTOP-4F7\\pmartin": "several",
    "SCHOOL\\amelie": "amelie",
  });
  assert.deepEqual(
    ["pmartin", "SCHOOL\\pmartin", "SCHOOL\\paul.martin"].map((typed) => findTypedName(read(), typed)?.login),
    ["pmartin", "paul.martin", "paul.martin"],
  );
  close(paul.id);
  assertOwners({ "SCHOOL\\pmartin": "nobody", pmartin: "several" });
});

test("a login does not stand in for the account of somebody whom the box does not know", () => {
  const { addSource, assertOwners } = createSite();
  addSource("entra")("pmartin", "pmartin2@ad.school.example");
  assertOwners({ "SCHOOL\\pmartin": "nobody", pmartin: "pmartin" });
});

test("two domains keep their people apart, in one source or in two", () => {
  const { addSource, assertOwners } = createSite();
  const sync = addSource("school");
  sync("lea.roy", "lea@school.example");
  sync("lea.petit", "lea@pupils.school.example");
  sync("tom", "tom@pupils.school.example");
  const [town, port] = [addSource("hall", ["TOWN"]), addSource("docks", ["PORT"])];
  for (const login of ["max", "zoe"]) town(login);
  port("max");
  assertOwners({
    "SCHOOL\\lea": "lea.roy",
    "PUPILS\\lea": "lea.petit",
    lea: "several",
    "SCHOOL\\tom": "nobody",
    "LAPTOP\\tom": "tom",
    "TOWN\\max": "max",
    "PORT\\max": "max@docks",
    max: "several",
    "PORT\\zoe": "nobody",
  });
});

test("a renamed account keeps its old name until somebody else gets it, and loses what its source takes back", () => {
  const { addSource, assertOwners } = createSite();
  const sync = addSource("ad");
  sync("nvidal", "SCHOOL\\nvidal", "nora");
  assertOwners({ "SCHOOL\\nvidal": "nvidal" });
  sync("nroy", "SCHOOL\\nroy", "nora");
  assertOwners({ "SCHOOL\\nvidal": "nroy", "SCHOOL\\nroy": "nroy" });
  sync("noe", "SCHOOL\\nvidal");
  assertOwners({ "SCHOOL\\nvidal": "noe" });
  assert.equal(sync("noe").windowsNames, undefined);
});

test("Entra's name is found with or without accents, and cut to twenty characters", () => {
  const { add, assertOwners } = createSite();
  add("cb", "Chloé Brunel");
  add("nv", "VIDAL Nora");
  add("mc", "Marie-Charlotte de La Fontaine");
  assertOwners({
    "AzureAD\\ChloeBrunel": "cb",
    "azuread\\chloe\u0301brunel": "cb",
    ChloéBrunel: "cb",
    "AzureAD\\NoraVidal": "nv",
    "AzureAD\\Marie-CharlottedeLaF": "mc",
    "AzureAD\\Marie-Charlotte": "nobody",
    "AzureAD\\ChloeBrunel_x1y2z": "nobody",
    "DESKTOP-4F7\\ChloeBrunel": "nobody",
    "AzureAD\\": "nobody",
    "AzureAD\\cb": "cb",
  });
  add("mc2", "Marie-Charlotte de La Ferté");
  add("chloebrunel", "Somebody Else");
  assertOwners({ "AzureAD\\Marie-CharlottedeLaF": "several", "AzureAD\\ChloeBrunel": "several" });
});

test("a namesake who is renamed or has just left still keeps a display name from leading to the other", () => {
  const { world, add, assertOwners, close } = createSite();
  add("lea1", "Léa Roy");
  const user = add("lea2", "Lea Roy");
  assertOwners({ "AzureAD\\LeaRoy": "several", "AzureAD\\LéaRoy": "several" });
  world.must({ name: "change-user", by, user, change: { name: "Lea Petit" } });
  assertOwners({ "AzureAD\\LeaRoy": "several", "AzureAD\\LeaPetit": "lea2" });
  close(user);
  assertOwners({ "AzureAD\\LeaRoy": "several", "AzureAD\\LeaPetit": "nobody" });
  world.now += 31 * 24 * hourMs;
  assertOwners({ "AzureAD\\LeaRoy": "lea1" });
});

test("a guest gets no documents by a display name", () => {
  const { add, assertOwners } = createSite();
  add("visitor", "Head Teacher", { kind: "guest" });
  assertOwners({ "AzureAD\\HeadTeacher": "nobody" });
});

test("a local account that was entered for somebody holds for that computer only", () => {
  const { add, assertOwners } = createSite();
  add("ab", "ab", { windowsNames: "DESKTOP-4F7\\ame; LAPTOP\\amelie" });
  assertOwners({
    "desktop-4f7\\Ame": "ab",
    "DESKTOP-9\\ame": "nobody",
    ame: "nobody",
    "SCHOOL\\ab": "ab",
    "LAPTOP\\amelie": "ab",
    "SCHOOL\\amelie": "amelie",
  });
});

test("a site that lists its domains accepts no other", () => {
  const { add, addSource, assertOwners } = createSite(["SCHOOL"]);
  add("cb", "Chloé Brunel");
  addSource("entra")("nora", "nv@ad.school.example");
  assertOwners({
    "TOWN\\nv": "nobody",
    "TOWN\\cb": "nobody",
    "AzureAD\\ChloeBrunel": "nobody",
    "AzureAD\\nv": "nora",
  });
});

test("a sign-in service's claim replaces the person's name in that domain, unless a source gives the names", () => {
  const { world, add, addSource, assertOwners } = createSite();
  const provider = "adfs" as ProviderName;
  world.must({
    name: "set-provider",
    by,
    provider: { name: provider, kind: "cas", address: "https://fs.example" },
  });
  const signIn = (user: UserId, name: string): void => {
    const facts = { "http://schemas.microsoft.com/ws/2008/06/identity/claims/windowsaccountname": [name] };
    world.must({
      name: "record-sign-in",
      by: { kind: "box", name: "sign-in" },
      over: [],
      signIn: { id: user, proof: "p", provider, named: user, user },
      ...defined({ windowsName: readWindowsName(facts) }),
    });
  };
  signIn(add("paul", "Paul", { windowsNames: "PC\\polo, SCHOOL\\old" }), "SCHOOL\\pm");
  signIn(addSource("ad")("nora", "SCHOOL\\nv").id, "SCHOOL\\other");
  assertOwners({
    "SCHOOL\\pm": "paul",
    "PC\\polo": "paul",
    "SCHOOL\\old": "nobody",
    "SCHOOL\\other": "nobody",
  });
});
