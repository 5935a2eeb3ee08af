// Tests parsing commands typed into the console's search: action, user, amount and reason, and the missing
// part of an incomplete one.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type ParsedCommand, parseCommand, type Verbs } from "#webui/admin/find/parse.ts";

const french: Verbs = {
  why: ["pourquoi"],
  "top-up": ["recharger", "recréditer"],
  grant: ["offrir"],
  release: ["libérer"],
  delete: ["supprimer"],
};
const english: Verbs = {
  why: ["why"],
  "top-up": ["top up", "topup"],
  grant: ["give"],
  release: ["release"],
  delete: ["delete"],
};

const topUp = (who: string, amount: number, reason = ""): ParsedCommand => ({
  act: "top-up",
  who,
  amount,
  reason,
});

test("a top-up command typed in the console's search box is parsed into an amount and a reason", () => {
  const cases: Record<string, ParsedCommand> = {
    "recharger amelie 5": topUp("amelie", 50_000),
    "recharger amelie 5,50": topUp("amelie", 55_000),
    "recharger amelie 5.50": topUp("amelie", 55_000),
    "Recharger Amélie Brunel 0,05 €": topUp("Amélie Brunel", 500),
    "recharger amelie 5€": topUp("amelie", 50_000),
    "recharger amelie 1 234,50 dotation 2026": topUp("amelie", 12_345_000, "dotation 2026"),
    "recrediter amelie 12 € en espèces": topUp("amelie", 120_000, "en espèces"),
    "recharger 1042 5": topUp("1042", 50_000),
    "  recharger   amelie   5  ": topUp("amelie", 50_000),
  };
  for (const [typed, command] of Object.entries(cases))
    assert.deepEqual(parseCommand(french, typed), command, typed);
  assert.deepEqual(parseCommand(english, "top up amelie 5 cash desk"), topUp("amelie", 50_000, "cash desk"));
});

test("commands typed in the console's search box to release or delete a job are parsed with its number and optional printer", () => {
  assert.deepEqual(parseCommand(french, "libérer 1042"), { act: "release", number: "1042", printer: "" });
  assert.deepEqual(parseCommand(french, "liberer 1042 hall"), {
    act: "release",
    number: "1042",
    printer: "hall",
  });
  assert.deepEqual(parseCommand(french, "supprimer 7 en double"), {
    act: "delete",
    number: "7",
    reason: "en double",
  });
  assert.deepEqual(parseCommand(french, "supprimer 7"), { act: "delete", lacks: "reason", typed: "" });
  assert.deepEqual(parseCommand(french, "pourquoi amelie"), { act: "why", who: "amelie" });
  assert.deepEqual(
    parseCommand(french, "supprimer 7@Nord double"),
    { act: "delete", number: "7@Nord", reason: "double" },
    "as the list names another box's",
  );
  assert.deepEqual(parseCommand(english, "release 1042"), { act: "release", number: "1042", printer: "" });
});

test("an incomplete command typed in the console's search box reports its missing or invalid part", () => {
  const lacks: Record<string, string> = {
    "recharger ": "who",
    "recharger amelie": "amount",
    "recharger amelie brunel": "amount",
    "recharger amelie 5,555555": "wrong",
    "recharger amelie 5x": "wrong",
    "recharger amelie 0": "positive",
    "recharger amelie -5": "positive",
    "libérer ": "number",
    "libérer hall": "number-wrong",
    "supprimer 0": "number-wrong",
    "supprimer 10 42": "number-wrong",
  };
  for (const [typed, what] of Object.entries(lacks)) {
    const command = parseCommand(french, typed);
    assert.equal(command && "lacks" in command && command.lacks, what, typed);
  }
});

test("in the console's search box, a name that starts like a command word is not parsed as a command", () => {
  for (const typed of ["", "recharger", "rechargerie 5", "libérateur 3", "amelie 5", "5"])
    assert.equal(parseCommand(french, typed), undefined, typed);
});
