// Tests a release by number that is retried after its print has stopped and left a rest.
import assert from "node:assert/strict";
import { test } from "node:test";
import { packFacts } from "#domain/jobs/document.ts";
import { restIdOf } from "#domain/jobs/job-parts.ts";
import { requestApi, signInBrowser, startFurnishedApi } from "#test/daemon/http/api-fixture.ts";
import { buildDocumentFacts, colorCapabilities, hall } from "#test/daemon/state/school.ts";

const document = {
  format: "application/pdf",
  bytes: 1_000,
  hash: "00",
  facts: packFacts(buildDocumentFacts(4)),
} as const;

for (const door of ["jobs", "me/jobs"])
  test(`a retried release at /${door} gets its first answer, and only a new key prints the rest`, async () => {
    await using it = await startFurnishedApi();
    const { accounting, box } = it.box.deps;
    const by = { kind: "box", name: box } as const;
    it.box.printsAtOnce = false;
    await accounting.execute({ name: "report-printer", by, printer: hall, capabilities: colorCapabilities });
    const caller = door === "jobs" ? it.socket : await signInBrowser(it, "ann");
    const ann = accounting.query({ name: "user-by-login", login: "ann" })?.id;
    const job = it.box.hold("thesis", ann, { document });
    const release = async (key: string, shown: number, number = job.number) => {
      const request = { body: { printer: hall, shown }, headers: { "idempotency-key": key } };
      return (await requestApi(caller, "POST", `/api/v1/${door}/${number}/release`, request)).json;
    };
    const first = await release("the-whole-job", 2_000);
    const evidence = {
      source: "ipp",
      final: "canceled",
      sent: true,
      interrupted: true,
      impressions: 1,
    } as const;
    await accounting.execute({ name: "settle", by, reservation: first.reservation, evidence });
    assert.ok(accounting.query({ name: "job", id: restIdOf(job.id) }), "a rest waits");

    assert.deepEqual(await release("the-whole-job", 2_000), first);
    const other = it.box.hold("letter", ann, { document });
    assert.match(JSON.stringify(await release("the-whole-job", 2_000, other.number)), /command-conflict/);
    assert.equal((await release("only-the-rest", 1_500)).impressions, 3);
  });
