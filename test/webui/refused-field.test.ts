// Tests how a form finds its own label for a field that the box has refused.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findRefusedLabel } from "#webui/shared/forms/refused-field.ts";

const fields = Object.entries({
  name: "Name",
  "sender.name": "Sender",
  hosts: "Servers",
  "rules.0.title": "Title",
  "rules.1.title": "Title",
  "days.0": "Monday",
  "days.1": "Tuesday",
}).map(([path, label]) => ({ path, label }));

test("a refused field goes by the label that is bound to its path, or else to the end of its path", () => {
  const labels = ["name", "sender.name", "ldap.hosts.1", "rules.1.title"].map((path) =>
    findRefusedLabel(fields, path),
  );
  assert.deepEqual(labels, ["Name", "Sender", "Servers", "Title"]);
});

test("a field that the form lacks, or that several labels fit, goes unnamed", () => {
  for (const path of ["port", "surname", "days.1"]) assert.equal(findRefusedLabel(fields, path), undefined);
});
