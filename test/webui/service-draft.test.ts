// Tests what the form of a sign-in service saves.
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Draft, toDraft, toRequestBody } from "#webui/admin/sign-in/service-draft.ts";

const save = (typed: Partial<Draft>): Record<string, unknown> =>
  toRequestBody({ ...toDraft(undefined), ...typed });

test("a new service adds nobody and is offered to nobody", () => {
  for (const field of ["addsPeople", "offered", "forOperators"]) assert.equal(save({})[field], false, field);
});

test("the form sends a field only if the protocol and the source of its settings use it", () => {
  const saml = {
    kind: "saml",
    issuer: "idp",
    metadataAddress: "old",
    savedMetadataAddress: "old",
    metadataCertificate: "pem",
  } as const;
  for (const [typed, field, sent] of [
    [{ kind: "cas", secret: "s" }, "secret", undefined],
    [{ kind: "oidc", secret: "s" }, "secret", "s"],
    [{ kind: "oidc" }, "secret", undefined],
    [{ fenced: false }, "fenced", false],
    [{ otherDomains: " a.example;b.example, " }, "otherDomains", ["a.example", "b.example"]],
    [saml, "issuer", "idp"],
    [saml, "metadataCertificate", ""],
    [{ ...saml, metadataAddress: "new" }, "issuer", ""],
    [{ ...saml, signsRequests: false }, "signsRequests", false],
    [{ ...saml, source: "list" }, "metadataCertificate", "pem"],
    [{ ...saml, source: "file" }, "metadataAddress", ""],
    [{ ...saml, source: "file", metadata: "xml" }, "metadata", "xml"],
  ] as const)
    assert.deepEqual(save(typed)[field], sent, `${field} of ${JSON.stringify(typed)}`);
});
