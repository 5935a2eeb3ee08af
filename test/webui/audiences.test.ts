// Tests how the setup wizard sorts a directory's groups into pupils, staff and others.
import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type Audience,
  completeAnswers,
  countAudiences,
  listGroups,
  proposeAudience,
} from "#webui/admin/first-run/audiences.ts";

test("a group is proposed as pupils or staff only if its whole name says so", () => {
  const names = [
    "Étudiants",
    "GG_eleves",
    "faculty",
    "enseignants-chercheurs",
    "anciens-etudiants",
    "parents-eleves",
    "tous",
  ];
  assert.deepEqual(names.map(proposeAudience), [
    "pupils",
    "pupils",
    "staff",
    "staff",
    undefined,
    undefined,
    undefined,
  ]);
});

const memberships = [
  { groups: ["tous", "etudiants", "licence"], people: 30 },
  { groups: ["tous", "etudiants", "doctorants"], people: 4 },
  { groups: ["tous", "enseignants"], people: 10 },
  { groups: [], people: 2 },
].map((each) => ({ ...each, example: "Léa" }));
const answer = (chosen: Readonly<Record<string, Audience>>) =>
  completeAnswers(listGroups(memberships), (name) => chosen[name] ?? proposeAudience(name) ?? "others");

test("a group of everybody hides no other, whereas the groups inside the students follow them", () => {
  assert.deepEqual(Object.fromEntries(answer({})), {
    tous: "others",
    etudiants: "pupils",
    enseignants: "staff",
  });
});

test("students of a contained group that is made staff count as staff", () => {
  assert.deepEqual(countAudiences(memberships, answer({ doctorants: "staff" })), {
    pupils: 30,
    staff: 14,
    others: 2,
    both: 4,
    withoutGroup: 2,
  });
});
