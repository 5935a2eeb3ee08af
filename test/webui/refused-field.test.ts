// Tests how a form finds the field that the box has refused.
import assert from "node:assert/strict";
import { test } from "node:test";
import { findRefusedField } from "#webui/shared/forms/refused-field.ts";

const fields = [
  { label: "Name", path: "name", value: "" },
  { label: "Sender", path: "sender.name", value: "" },
  { label: "Servers", path: "hosts", value: "" },
  { label: "Monday", path: "days.0", value: "" },
  { label: "Tuesday", path: "days.1", value: "" },
  { label: "Voucher", path: "code", value: "" },
  { label: "Colleague", path: "", value: " Hugo " },
  { label: "Networks", path: "", value: "10.0.0.0/8\nnowhere" },
];

const findLabel = (code: string, facts: object, sent?: object): string | undefined =>
  findRefusedField(fields, { code, with: facts, sent })?.label;

test("a refused field is found by its path, or else by the end of its path", () => {
  const labels = ["name", "sender.name", "ldap.hosts.1", "days.1"].map((field) =>
    findLabel("bad-input", { field }),
  );
  assert.deepEqual(labels, ["Name", "Sender", "Servers", "Tuesday"]);
});

test("a field with another name than the API's is found by the refused value", () => {
  assert.equal(findLabel("bad-input", { field: "to" }, { to: "hugo" }), "Colleague");
  assert.equal(findLabel("no-such-thing", { name: "hugo" }), "Colleague");
  assert.equal(
    findLabel("bad-input", { field: "ranges.1" }, { ranges: ["10.0.0.0/8", "nowhere"] }),
    "Networks",
  );
});

test("a refusal of a voucher is about the field of its code", () => {
  assert.equal(findLabel("voucher-used", {}), "Voucher");
});

test("no field is blamed if the form lacks it, if several fit, or if the refusal is about none", () => {
  for (const field of ["port", "surname", "days.2"])
    assert.equal(findLabel("bad-input", { field }), undefined);
  assert.equal(findLabel("box-silent", { name: "hugo" }), undefined);
});
