// Tests that sources supply what Windows calls their people.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createScimMapper } from "#features/scim/scim-mapping.ts";
import { setUp } from "./clouds/cloud-fixture.ts";

test("Entra ID gives the Windows account of synchronised people, and leaves the field free for the others", async (t) => {
  const { clouds, read, named } = await setUp(t, "entra");
  const { directory } = clouds.microsoft;
  directory.addUser("paul", {
    onPremisesSamAccountName: "pmartin",
    onPremisesDomainName: "ad.school.example",
  });
  directory.addUser("pmartin");
  await read();
  assert.equal(named("SCHOOL\\pmartin")?.windowsNames, "pmartin@ad.school.example");
  assert.equal(named("pmartin")?.sources?.[0]?.fields.includes("windowsNames"), false);
});

const mapPushed = createScimMapper({ attributes: {} });

test("SCIM gives a Windows name as userName or in an extension", () => {
  const extension = "urn:ietf:params:scim:schemas:extension:Quoin:2.0:User";
  const users = [
    { userName: "SCHOOL\\pm" },
    { userName: "paul@school.example", [extension]: { samAccountName: "pm", netbiosName: "LYCEE" } },
    { userName: "paul@school.example" },
  ];
  assert.deepEqual(
    users.map((user) => mapPushed("1", user, []).fields.windowsNames),
    ["SCHOOL\\pm", "LYCEE\\pm", undefined],
  );
});
