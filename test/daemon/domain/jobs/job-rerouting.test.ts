// Tests what keeps a job from being sent to another printer without its owner.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { Quote } from "#domain/jobs/charges/price.ts";
import type { Job } from "#domain/jobs/job.ts";
import { findChangedTerms, findJobObstacle } from "#domain/jobs/job-rerouting.ts";

const buildJob = (fields: object): Job => ({ ticket: {}, ...fields }) as Job;
const buildQuote = (...becomes: string[]): Quote => ({ ruled: { becomes } }) as unknown as Quote;

test("a confidential, PIN-locked or password-protected job cannot be rerouted to another printer", () => {
  for (const fields of [
    { pin: "hash" },
    { confidential: true },
    { ticket: { confidential: true } },
    { coverMarking: "Secret" },
    { document: { problem: "document-password-error" } },
    { document: { facts: { driver: { options: ["locked-print"] } } } },
  ])
    assert.equal(findJobObstacle(buildJob(fields), {}), "confidential", JSON.stringify(fields));
  assert.equal(findJobObstacle(buildJob({}), { confidential: true }), "confidential");
  assert.equal(findChangedTerms(buildQuote("confidential"), buildQuote()), "confidential");
  assert.equal(findJobObstacle(buildJob({}), {}), undefined);
});

test("the remainder of a stopped job is moved to another printer only if its first page is known for certain", () => {
  assert.equal(findJobObstacle(buildJob({ rest: {} }), {}), "may-print-twice");
  assert.equal(findJobObstacle(buildJob({ rest: { certain: true } }), {}), undefined);
});

test("a job is not rerouted if that would change its payer or watermark", () => {
  assert.equal(findChangedTerms({ purse: "establishment" }, {}), "different");
  assert.equal(findChangedTerms(buildQuote("watermark"), buildQuote()), "different");
  assert.equal(findChangedTerms(buildQuote("watermark"), buildQuote("watermark")), undefined);
});
