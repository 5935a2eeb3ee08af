// Tests what is said and logged when another box does not give an order's file or picture.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import type { Job } from "#domain/jobs/job.ts";
import { isRefusal } from "#domain/refusal.ts";
import { openOrderedFile, readJobPicture } from "#features/jobs/job-contents.ts";
import type { JobsContext } from "#features/jobs/service.ts";
import { refusalSentence } from "#words/problems/refusal-sentence.ts";

test("a failed fetch is logged, and only a silent box is said not to answer", async () => {
  const error = new Error("the disk failed");
  const logged: object[] = [];
  const annex = { name: "annex", silent: false };
  const context = {
    box: "main",
    accounting: { query: () => annex },
    log: { warn: (_message: string, facts: object) => logged.push(facts) },
    documentBoxes: { peers: { call: () => Promise.reject(error) }, neighbours: { of: () => annex } },
  } as unknown as JobsContext;
  const job = { id: "j1", spoolBox: "annex", sender: {} } as Job;
  const reader = { user: "remi" as UserId, shown: "", signal: new AbortController().signal };
  const readRefusal = async (): Promise<string> => {
    const file = await openOrderedFile(context, job, reader);
    return isRefusal(file) ? refusalSentence("en", file, "EUR") : "";
  };
  assert.equal(await readJobPicture(context, job, { page: 1 }, reader), undefined);
  assert.match(await readRefusal(), /couldn't be fetched/);
  annex.silent = true;
  assert.match(await readRefusal(), /annex, which does not answer/);
  assert.deepEqual(logged, Array(2).fill({ box: "annex", job: "j1", error }));
});
