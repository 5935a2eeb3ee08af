// Tests which names from computers, and which addresses, an erasure takes for the person's own.
import assert from "node:assert/strict";
import { test } from "node:test";
import { ErasedPeople } from "#books/personal-data/erased-people.ts";
import { eraseUser } from "#features/privacy/erasing.ts";
import { listComputerNames, listUntaggedAddresses } from "#features/privacy/other-names.ts";
import { by, Site } from "../jobs/senders/site.ts";

const findAmelie = ({ accounting }: Site) =>
  accounting.query({ name: "user-by-login", login: "abrunel" }) ?? assert.fail();

test("taught names and those of past jobs are erased, unless they could be a shared account's", async () => {
  const site = new Site();
  const { accounting } = site;
  for (const named of ["PC\\ameli", "PC\\chemistry"]) await site.sendAndClaim("abrunel", named);
  const sentNames = ["OLD\\brunel"];
  await eraseUser(accounting, {
    user: findAmelie(site),
    by,
    formerLogins: [],
    sentNames,
    salt: "box",
    now: 0,
  });
  const erased = new ErasedPeople(accounting.query({ name: "erasures" }));
  assert.equal(erased.cutOutOf("PC\\ameli, OLD\\brunel, PC\\chemistry", 0, "record"), "…, …, PC\\chemistry");
});

test("a Windows account counts without its domain, unless it is generic or somebody else's login", () => {
  const site = new Site();
  const user = { ...findAmelie(site), windowsNames: "SCHOOL\\e20417, PC\\admin, ANNEX\\karim" };
  assert.deepEqual(listComputerNames(site.accounting, user, []), ["e20417"]);
});

test("an address counts without its tag, unless the mailbox is not named after the person", () => {
  const user = {
    ...findAmelie(new Site()),
    email: "office+amelie@school.example",
    enteredEmail: "brunel+print@home.example",
  };
  assert.deepEqual(listUntaggedAddresses(user), ["brunel@home.example"]);
});
