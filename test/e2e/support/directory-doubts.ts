// The changes of a real directory after which a box has to ask "Is it the same?". Each kind of server goes through them.
import assert from "node:assert/strict";
import type { TestContext } from "node:test";
import { Attribute, Change, type Client } from "ldapts";
import type { SourceView } from "#features/directories/routes/sources.ts";
import { type TestBox, until } from "./box-process.ts";
import { fetchUser } from "./hall.ts";

/** A server that the box reads as the source `school`. */
export interface EditedDirectory {
  /** An LDAP connection with the right to add, rename and delete entries. */
  readonly client: Client;
  readonly departmentAttribute: string;
  readonly personDn: (login: string) => string;
  readonly groupDn: (name: string) => string;
  readonly addPerson: (login: string, password: string, more: Record<string, string>) => Promise<void>;
  readonly addGroup: (name: string, member: string[]) => Promise<void>;
}

const params = { source: "school" };
const staff = ["marc", "sophie"];
const [oldPassword, newPassword] = ["First-w0rd-1234", "Second-w0rd-1234"];

/** Reads the changes, as the schedule does by day, or with `full` everybody. Returns the questions. */
async function read({ client }: TestBox, full = false): Promise<NonNullable<SourceView["run"]>["doubts"]> {
  await client.call("POST /api/v1/sources/{source}/runs", { params, body: { full } });
  const run = await until("the run's end", async () => {
    const { source } = await client.call("GET /api/v1/sources/{source}", { params });
    return source.run?.endedAt === undefined ? undefined : source.run;
  });
  assert.equal(run.problem, undefined);
  return run.doubts;
}

const signsIn = ({ ready }: TestBox, login: string, password: string): Promise<boolean> =>
  fetch(`${ready.http}/api/v1/session`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ login, password }),
  }).then(({ ok }) => ok);

const answer = (box: TestBox, ...words: string[]) => box.quoin("sources", "run", params.source, ...words);

export async function checkRenamedUnits(
  t: TestContext,
  box: TestBox,
  directory: EditedDirectory,
): Promise<void> {
  const { client, departmentAttribute: type, personDn, groupDn } = directory;
  for (const login of staff) await directory.addPerson(login, oldPassword, { [type]: "Registry" });
  await directory.addGroup("Editors", staff.map(personDn));
  await read(box, true);
  const department = { kind: "department", name: "Registry" } as const;
  await box.client.call("PATCH /api/v1/budgets/{kind}/{name}", { params: department, body: { pays: true } });
  await box.client.call("PUT /api/v1/quotas/{kind}/{name}", {
    params: { kind: "group", name: "Editors" },
    body: { pages: 500, span: "month" },
  });

  await t.test(
    "a renamed department keeps its people until the answer, and then has the new name",
    async () => {
      const modification = new Attribute({ type, values: ["Admissions"] });
      for (const login of staff)
        await client.modify(personDn(login), new Change({ operation: "replace", modification }));
      assert.partialDeepStrictEqual(await read(box), [{ ...department, now: "Admissions", people: 2 }]);
      assert.equal((await fetchUser(box, "marc")).department, "Registry");
      await answer(box, "--same", "Registry");
      const unit = await box.client.call("GET /api/v1/departments/{name}", { params: { name: "Registry" } });
      assert.deepEqual([unit.title, unit.members, await read(box)], ["Admissions", 2, undefined]);
    },
  );
  await t.test("a renamed group keeps its people until the answer, and then has the new name", async () => {
    await client.modifyDN(groupDn("Editors"), groupDn("Press"));
    assert.partialDeepStrictEqual(await read(box), [{ kind: "group", name: "Editors", now: "Press" }]);
    assert.ok((await fetchUser(box, "marc")).groups?.includes("Editors"));
    await answer(box, "--same", "Editors");
    const unit = await box.client.call("GET /api/v1/groups/{name}", { params: { name: "Editors" } });
    assert.deepEqual([unit.title, unit.members, await read(box)], ["Press", 2, undefined]);
  });
}

export async function checkRemadeEntries(
  t: TestContext,
  box: TestBox,
  directory: EditedDirectory,
): Promise<void> {
  const remove = (login: string) => directory.client.del(directory.personDn(login));
  const balanceOf = async (login: string) => (await fetchUser(box, login)).balance;
  for (const login of ["ines", "hugo", "clara"])
    await directory.addPerson(login, oldPassword, { mail: `${login}@school.example` });
  await read(box, true);
  for (const login of ["ines", "hugo", "clara"])
    await box.client.call("POST /api/v1/users/{login}/top-ups", {
      params: { login },
      body: { amount: 30_000, reason: "cash" },
      once: `top-up-of-${login}`,
    });

  await t.test(
    "the password of an entry that is made again opens the old account only after a yes",
    async () => {
      assert.equal(await signsIn(box, "ines", oldPassword), true);
      await remove("ines");
      await directory.addPerson("ines", newPassword, {});
      assert.partialDeepStrictEqual(await read(box), [{ entry: { login: "ines", shares: "login" } }]);
      assert.deepEqual([await signsIn(box, "ines", newPassword), await balanceOf("ines")], [false, 30_000]);
      const { findings } = await box.client.call("GET /api/v1/findings", {});
      assert.ok(findings.some(({ code }) => code === "source-entry-doubt"));
      await answer(box, "--same", "ines");
      assert.deepEqual([await signsIn(box, "ines", newPassword), await balanceOf("ines")], [true, 30_000]);
    },
  );
  await t.test("a stranger who is given a leaver's login starts without money after a no", async () => {
    await remove("hugo");
    await directory.addPerson("hugo", newPassword, {});
    await read(box);
    await answer(box, "--other", "hugo");
    assert.deepEqual([await signsIn(box, "hugo", newPassword), await balanceOf("hugo")], [true, 0]);
  });
  await t.test(
    "an entry with a leaver's address, a reading later, gets the leaver's money after a yes",
    async () => {
      await remove("clara");
      await read(box, true);
      await directory.addPerson("cpichon", newPassword, { mail: "clara@school.example" });
      assert.partialDeepStrictEqual(await read(box), [{ entry: { login: "clara", shares: "email" } }]);
      assert.equal(await balanceOf("cpichon"), 0);
      await answer(box, "--same", "clara");
      assert.deepEqual([await balanceOf("cpichon"), await read(box)], [30_000, undefined]);
    },
  );
}
