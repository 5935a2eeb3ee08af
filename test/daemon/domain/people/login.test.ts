// Tests resolving the user names that computers, phones and people send.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Domains, findPersonByName, isLogin, normalizeLogin } from "#domain/people/login.ts";

const logins = ["amelie", "o'hare", "renée", "luc@lycee.example", "luc", "School", "school"];
const emails = new Map([["a.brunel@school.example", "amelie"]]);
const resolveLogin = (typed: string, domains: Domains = "any"): string | undefined =>
  findPersonByName(typed, domains, {
    byLogin: (login) => logins.find((each) => each === login),
    byEmail: (address) => emails.get(address),
  });

test("a user is found by their login in any letter case, with a Windows domain prefix or with an @domain suffix", () => {
  for (const typed of [
    "amelie",
    "AMELIE",
    " Amelie ",
    "SCHOOL\\amelie",
    "school\\Amelie",
    ".\\amelie",
    "\\amelie",
    "amelie@school.example",
  ])
    assert.equal(resolveLogin(typed), "amelie", typed);
  assert.equal(resolveLogin("AzureAD\\Amelie@School.Example"), "amelie");
  assert.equal(resolveLogin("A.Brunel@School.example"), "amelie", "by mail");
  assert.equal(resolveLogin("O\u2019Hare"), "o'hare", "as phones type it");
  assert.equal(resolveLogin("SCHOOL\\rene\u0301e"), "renée", "as macOS sends it");
});

test("login lookup prefers the full name, and an exact match over a case-insensitive one", () => {
  assert.deepEqual(
    [resolveLogin("luc@lycee.example"), resolveLogin("luc@school.example")],
    ["luc@lycee.example", "luc"],
  );
  assert.deepEqual(
    [resolveLogin("School"), resolveLogin("school"), resolveLogin("SCHOOL")],
    ["School", "school", "school"],
  );
});

test("when domains are configured, logins from other domains are not recognised", () => {
  const domains = ["SCHOOL", "school.example"];
  assert.equal(resolveLogin("school\\amelie", domains), "amelie");
  assert.equal(resolveLogin("amelie@School.example", domains), "amelie");
  for (const typed of ["TOWN\\amelie", "amelie@town.example", "\\amelie", "SCHOOL\\amelie@town.example"])
    assert.equal(resolveLogin(typed, domains), undefined, typed);
  assert.equal(
    resolveLogin("luc@lycee.example", domains),
    "luc@lycee.example",
    "a whole login needs no domain",
  );
});

test("a name that matches no login resolves to no user", () => {
  for (const typed of [
    "",
    " ",
    "@",
    "@school.example",
    "SCHOOL\\",
    "rene",
    "a/b",
    "a\\b\\c",
    `${"a".repeat(400)}@b`,
  ])
    assert.equal(resolveLogin(typed), undefined, typed);
});

test("logins allow the usual characters of account names, but no separators", () => {
  for (const login of ["a", "o'hare", "rené", "jean-luc.p_2", "7b", "李雷", "r&d", "x".repeat(64)])
    assert.ok(isLogin(login), login);
  for (const login of [
    "",
    " a",
    "a ",
    "a b",
    "'a",
    "a/b",
    "a\\b",
    "a:b",
    "a;b",
    "a,b",
    'a"b',
    "a\nb",
    "x".repeat(65),
  ])
    assert.ok(!isLogin(login), login);
  assert.equal(normalizeLogin(" RENE\u0301 "), "rené");
});
