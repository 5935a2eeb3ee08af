// Tests which new passwords are refused as too easy to guess.
import assert from "node:assert/strict";
import { test } from "node:test";
import { dictionary } from "@zxcvbn-ts/language-common";
import { isEasyToGuess } from "#runtime/crypto/chosen-password.ts";

const owner = { login: "a.lefevre", name: "Amélie Lefèvre" };

test("common passwords, keyboard runs and variants of the user's or product's name are refused", async () => {
  const common = ["password", "Password1", "iloveyou", "1q2w3e4r", "FOOTBALL", "pass word 123"];
  const patterns = ["12345678", "0987654321", "azertyuiop", "aaaaaaaaaaaa", "abcabcabc", " ".repeat(8)];
  const names = ["a.lefevre", "Amelie Lefevre", "amélie2010!", "Quoin2026", "quoin12345678", "MotDePasse1"];
  for (const password of [...common, ...patterns, ...names])
    assert.ok(await isEasyToGuess(password, owner), password);
});

test("a passphrase is accepted even if it contains a name or a common word", async () => {
  for (const password of [
    "correct horse",
    "the password of amelie 26",
    "k7#pw2!x",
    "amelie dragon",
    '123456","password',
    "amelie-58203917",
    "東京の雨は冷たい",
  ])
    assert.ok(!(await isEasyToGuess(password, owner)), password);
});

test("the list of common passwords has far more than 3,000 entries of allowed length, and is read to its last line", async () => {
  const list = dictionary["passwords-common"].filter((password) => password.length >= 8);
  assert.ok(list.length > 10_000);
  assert.ok(await isEasyToGuess(list.at(-1) ?? assert.fail(), owner));
});
