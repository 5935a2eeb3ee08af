// Tests formatting money, dates and counts for the reader's locale.

import assert from "node:assert/strict";
import { test } from "node:test";
import { money, showMoney } from "#domain/money/money.ts";
import { parseMoney } from "#test/daemon/domain/money/parse-money.ts";
import { fc } from "#test/runner/properties.ts";
import {
  formatAmount,
  formatCount,
  formatDate,
  formatDay,
  formatMoment,
  formatMoney,
  formatSpan,
  formatTime,
  formatWhen,
  readAmount,
  roundToCoin,
} from "#words/format.ts";
import { say } from "#words/index.ts";
import { formatDueDay } from "#words/printing/order-ticket.ts";
import { formatRecent } from "#words/recent.ts";

/** Replaces the no-break spaces that Intl uses with plain ones. */
const normalizeSpaces = (text: string): string => text.replace(/[\u00a0\u202f]/g, " ");

test("an amount is formatted as 206,84 € in French and €206.84 in English", () => {
  const amount = parseMoney("206.84");
  assert.ok(amount !== undefined);
  assert.equal(normalizeSpaces(formatMoney("fr", amount, "EUR")), "206,84 €");
  assert.equal(normalizeSpaces(formatMoney("en", amount, "EUR")), "€206.84");
});

test("extra decimals are shown only if the amount needs them", () => {
  assert.equal(normalizeSpaces(formatMoney("fr", money(500), "EUR")), "0,05 €");
  assert.equal(normalizeSpaces(formatMoney("fr", money(195), "EUR")), "0,0195 €");
  assert.equal(normalizeSpaces(formatMoney("fr", money(-4_000), "EUR")), "-0,40 €");
  assert.equal(normalizeSpaces(formatMoney("en", money(150_000), "JPY")), "¥15");
  assert.equal(normalizeSpaces(formatMoney("en", money(155_000), "JPY")), "¥15.5");
  assert.equal(normalizeSpaces(formatMoney("fr", money(122_068_400), "EUR")), "12 206,84 €");
});

test("a period of a day, a month or a year is formatted as a readable date, such as novembre 2026", () => {
  const at = Date.UTC(2026, 10, 1);
  assert.deepEqual(
    (["day", "month", "year"] as const).map((span) => formatSpan("fr", span, at, "UTC")),
    ["1 novembre 2026", "novembre 2026", "2026"],
  );
});

test("the first of a month is an ordinal in French, and no other day is", () => {
  const days = (language: "fr" | "en"): string[] =>
    [1, 11].map((day) => formatDay(language, Date.UTC(2027, 0, day), "UTC"));
  assert.deepEqual(days("fr"), ["1er janvier 2027", "11 janvier 2027"]);
  assert.deepEqual(days("en"), ["1 January 2027", "11 January 2027"]);
});

test("formatting an amount never loses or adds a digit", async () => {
  await fc.assert(
    fc.property(fc.maxSafeInteger(), (whole) => {
      const amount = money(whole);
      const read = formatMoney("en", amount, "EUR").replace(/[€,]/g, "");
      const back = BigInt(
        read.replace(
          /^(-?)(\d+)\.(\d+)$/,
          (_, sign: string, units: string, rest: string) => sign + units + rest.padEnd(4, "0"),
        ),
      );
      assert.equal(back, BigInt(amount), showMoney(amount));
    }),
  );
});

test("dates are formatted in the site's time zone, not the machine's", () => {
  const at = Date.UTC(2014, 11, 15, 17, 57, 59);
  assert.equal(normalizeSpaces(formatDate("fr", at, "Europe/Paris")), "15 déc. 2014, 18:57:59");
  assert.equal(normalizeSpaces(formatWhen("fr", at, "Europe/Paris")), "15 déc. 2014, 18:57");
  assert.equal(normalizeSpaces(formatDate("en", at, "Indian/Reunion")), "15 Dec 2014, 21:57:59");
  assert.equal(formatTime("fr", at, "Europe/Paris"), "18:57");
  assert.equal(normalizeSpaces(formatCount("fr", 12_345)), "12 345");
});

test("typed amounts are parsed in their usual forms, and invalid ones are rejected", () => {
  const typed = [
    "5",
    "5,00",
    " 1 234,50 €",
    "\u22120,50",
    "0.0195",
    ",05",
    "-.5",
    "",
    "5,",
    "five",
    "1,00000",
  ];
  assert.deepEqual(typed.map(readAmount), [
    50_000,
    50_000,
    12_345_000,
    -5_000,
    195,
    500,
    -5_000,
    ...Array(4).fill(undefined),
  ]);
  assert.deepEqual([formatAmount("fr", 50_000), formatAmount("en", 195)], ["5,00", "0.0195"]);
});

test("a past time is shown by its age as now, minutes ago, today, yesterday, a weekday or a date", () => {
  const now = Date.UTC(2026, 11, 22, 15, 30);
  const ago = (minutes: number): string[] =>
    (["fr", "en"] as const).map((language) =>
      normalizeSpaces(formatRecent(language, now - minutes * 60_000, now, "UTC")),
    );
  assert.deepEqual(ago(0), ["maintenant", "now"]);
  assert.deepEqual(ago(3), ["il y a 3 min", "3 min ago"]);
  assert.deepEqual(ago(5 * 60), ["aujourd’hui, 10:30", "today, 10:30"]);
  assert.deepEqual(ago(24 * 60), ["hier, 15:30", "yesterday, 15:30"]);
  assert.deepEqual(ago(3 * 24 * 60), ["samedi, 15:30", "Saturday, 15:30"]);
  assert.deepEqual(ago(8 * 24 * 60), ["14 déc., 15:30", "14 Dec, 15:30"]);
  assert.match(ago(400 * 24 * 60)[0] ?? "", /2025/);
  assert.match(ago(-5)[0] ?? "", /2026/);
});

test("a date that could be taken for another year's is shown with its year", () => {
  const now = Date.UTC(2028, 0, 10);
  const inYear = (year: number): string => formatMoment("en", Date.UTC(year, 0, 4, 13, 13), "UTC", now);
  assert.deepEqual([2027, 2028, 2029].map(inYear), [
    "4 Jan 2027, 13:13",
    "4 Jan, 13:13",
    "4 Jan 2029, 13:13",
  ]);
  assert.equal(formatDueDay("fr", "2027-01-04", now), "lundi 4 janvier 2027");
  assert.equal(formatDueDay("fr", "2028-01-04", now), "mardi 4 janvier");
});

test("a receipt shows its VAT in the currency's smallest coin, and a refund's is the opposite", () => {
  const inEuros = [833, -833, 50, -50, -49].map((vat) => roundToCoin(vat, "EUR"));
  assert.deepEqual([...inEuros, roundToCoin(90_909, "JPY")], [800, -800, 100, -100, 0, 90_000]);
});

test("French drops the e of “de” before a name that begins with a vowel", () => {
  const names = ["Amélie", "Émile", "Hugo", "amelie"];
  assert.deepEqual(
    names.map((name) => say("fr", "delegation.jobs", { name })),
    ["Documents d'Amélie", "Documents d'Émile", "Documents de Hugo", "Documents de amelie"],
  );
});
