// Tests which user is meant by the names that computers, phones and people give.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Domains, isLogin, loginOf, personNamed } from "../../../daemon/domain/login.ts";

const logins = ["amelie", "o'hare", "renée", "luc@lycee.example", "luc", "School", "school"];
const emails = new Map([["a.brunel@school.example", "amelie"]]);
const named = (typed: string, domains: Domains = "any"): string | undefined =>
  personNamed(typed, domains, {
    byLogin: (login) => logins.find((each) => each === login),
    byEmail: (address) => emails.get(address),
  });

test("a login is found in every spelling that systems give it", () => {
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
    assert.equal(named(typed), "amelie", typed);
  assert.equal(named("AzureAD\\Amelie@School.Example"), "amelie");
  assert.equal(named("A.Brunel@School.example"), "amelie", "by mail");
  assert.equal(named("O\u2019Hare"), "o'hare", "as phones type it");
  assert.equal(named("SCHOOL\\rene\u0301e"), "renée", "as macOS sends it");
});

test("the whole name comes first, and an exact spelling before one without capitals", () => {
  assert.deepEqual([named("luc@lycee.example"), named("luc@school.example")], ["luc@lycee.example", "luc"]);
  assert.deepEqual([named("School"), named("school"), named("SCHOOL")], ["School", "school", "school"]);
});

test("with named domains only their people are known", () => {
  const domains = ["SCHOOL", "school.example"];
  assert.equal(named("school\\amelie", domains), "amelie");
  assert.equal(named("amelie@School.example", domains), "amelie");
  for (const typed of ["TOWN\\amelie", "amelie@town.example", "\\amelie", "SCHOOL\\amelie@town.example"])
    assert.equal(named(typed, domains), undefined, typed);
  assert.equal(named("luc@lycee.example", domains), "luc@lycee.example", "a whole login needs no domain");
});

test("what names nobody is nobody", () => {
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
    assert.equal(named(typed), undefined, typed);
});

test("logins hold what systems allow in account names, and nothing that separates them from other things", () => {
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
  assert.equal(loginOf(" RENE\u0301 "), "rené");
});
