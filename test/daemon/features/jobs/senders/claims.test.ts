// Tests who is offered a job without an owner, and what "not mine" does.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { UserId } from "#domain/ids.ts";
import { dayMs, minuteMs } from "#domain/time-units.ts";
import { keys } from "#state/storage/keys.ts";
import { by, pc, Site } from "./site.ts";

test("an open portal page is offered an anonymous job, and gets it only when the user claims it", async () => {
  for (const named of ["", "mobile", "CDI-3\\jaures", "darkwolf"]) {
    const site = new Site();
    const page = site.signIn("abrunel");
    const job = site.send(named);
    assert.deepEqual([site.whose(job), page.readOffers()], ["nobody", 1], named);
    assert.deepEqual([await page.claim(job), site.whose(job)], [true, "abrunel bound"], named);
    assert.equal(site.whose(site.send(named)), "nobody", named);
  }
});

test("whoever signs in after a job came learns only its time, and has to name a word of its title", async () => {
  const site = new Site();
  const job = site.send("classroom");
  const page = site.signIn("karim");
  assert.deepEqual(Object.keys(page.offer(job)), ["id", "createdAt", "until", "needsWord"]);
  assert.equal(await page.refusalOf(job), "title-word-needed");
  for (const word of ["pdf", "Microsoft Word", "the", "on", "2026", "document", "classroom", "main", "."])
    assert.equal(await page.refusalOf(job, word), "title-word-needed common", word);
  for (const word of ["rom", "exam", "exam essay rome"])
    assert.equal(await page.refusalOf(job, word), "title-word-needed wrong", word);
  assert.equal(site.whose(job), "nobody");
  assert.deepEqual([await page.claim(job, " the ÉSSAY on Rome"), site.whose(job)], [true, "karim bound"]);
});

test("an older session that is still open does not exempt a new one from giving a title word", async () => {
  const site = new Site();
  site.signIn("karim");
  const job = site.send("classroom");
  assert.equal(await site.signIn("karim").refusalOf(job), "title-word-needed");
});

test("five wrong words lock a person's claims, also those that are tried at once", async () => {
  const site = new Site();
  const [job, other] = [site.send("classroom"), site.send("classroom")];
  const page = site.signIn("karim");
  const outcomes = await Promise.all([..."abcdefg"].map((letter) => page.refusalOf(job, `guess${letter}`)));
  assert.equal(outcomes.filter((outcome) => outcome === "title-word-needed wrong").length, 5);
  assert.deepEqual(
    [await page.refusalOf(job, "rome"), await page.refusalOf(other, "rome")],
    ["locked until", "locked until"],
  );
});

test("nobody renames a job that waits for a claim", () => {
  const site = new Site();
  const { id: job } = site.send("classroom");
  const outcome = site.box.world.execute({
    name: "change-job",
    by: { kind: "user", name: "classroom" },
    job,
    title: "Banana",
  });
  assert.deepEqual(outcome, { refused: "job-not-possible" });
});

test("a job is claimed only from its own address, and for ten minutes", async () => {
  const site = new Site();
  const job = site.send("mobile");
  const [here, elsewhere] = [site.signIn("abrunel"), site.signIn("karim", "10.0.0.10")];
  assert.deepEqual([elsewhere.readOffers(), await elsewhere.claim(job)], [0, false]);
  site.wait(9 * minuteMs);
  assert.equal(here.readOffers(), 1);
  site.wait(minuteMs);
  assert.deepEqual([here.readOffers(), await here.claim(job)], ["late", false]);
});

test("nothing is claimed on a network that the place calls shared", async () => {
  const site = new Site();
  site.describeNetwork({ shared: true });
  const job = site.send("mobile");
  const page = site.signIn("abrunel");
  assert.deepEqual([page.readOffers(), await page.claim(job)], ["shared", false]);
});

test("a job is offered to nobody once two people were signed in at its address, also at two boxes", async () => {
  for (const isElsewhere of [false, true]) {
    const site = new Site();
    const job = site.send("mobile");
    const first = site.signIn("karim");
    if (isElsewhere) site.restart();
    else first.signOut();
    site.wait(6 * minuteMs);
    const page = site.signIn("odile");
    assert.deepEqual([page.readOffers(), await page.claim(job)], ["busy", false]);
  }
});

test("a job that came under one person's open page is not offered to the next, even after a restart", async () => {
  const site = new Site();
  const first = site.signIn("karim");
  const job = site.send("mobile");
  first.signOut();
  site.restart();
  const page = site.signIn("odile");
  assert.deepEqual([page.readOffers(), await page.claim(job)], ["busy", false]);
});

test("people who take turns at a public computer each claim their own, also if they forget to sign out", async () => {
  const site = new Site();
  for (const login of ["karim", "odile", "abrunel"]) await site.sendAndClaim(login, "CDI-3\\eleve");
  for (const login of ["karim", "odile", "abrunel"]) site.signIn(login);
  site.wait(5 * minuteMs);
  assert.equal(site.whose(await site.sendAndClaim("karim", "CDI-3\\eleve")), "karim bound");
});

test("a job under a login that its queue does not trust is offered only to that user", async () => {
  const site = new Site();
  const hers = site.send("odile", pc, { leastStrength: "bound" });
  const stranger = site.signIn("karim");
  assert.deepEqual([stranger.readOffers(), await stranger.claim(hers)], ["name", false]);
  const again = site.send("odile", "10.0.0.10", { leastStrength: "bound" });
  assert.ok(await site.signIn("odile", "10.0.0.10").claim(again, "rome"));
});

test("an address that is stored as shared blocks claims until the mark expires", () => {
  const site = new Site();
  const { world } = site.box;
  const marked = { address: pc, since: world.now, lastAt: world.now, shared: true };
  world.apply(new Map([[keys.noticedAddress(pc), marked]]));
  site.send("mobile");
  assert.equal(site.signIn("abrunel").readOffers(), "shared");
  site.wait(90 * dayMs);
  site.send("mobile");
  assert.ok(Number(site.signIn("abrunel").readOffers()) > 0);
});

test("only its owner disowns a job, which then waits for its sender, and an upload cannot be disowned", async () => {
  const site = new Site();
  site.add("marie", "Marie Colin");
  site.add("mvidal", "Marie Vidal");
  const job = site.send("marie");
  assert.equal(await site.signIn("karim", "10.0.0.10").disown(job), false);
  const colin = site.signIn("marie", "10.0.0.11");
  assert.deepEqual([await colin.disown(job), site.whose(job)], [true, "nobody"]);
  assert.ok(await site.signIn("mvidal").claim(job, "rome"));
  assert.equal(await colin.disown(site.box.hold("Upload", job.sender.user, { source: "portal" })), false);
});

test("a visitor claims what the computer sent after their page was opened, and nothing older", async () => {
  const site = new Site();
  const left = site.send("PC1\\guest");
  const visit = await site.beginVisit();
  assert.deepEqual([visit.readOffers(), await visit.claim(left)], [0, false]);
  const job = site.send("PC1\\guest");
  assert.deepEqual([visit.readOffers(), await visit.claim(job)], [1, true]);
  assert.equal(site.accounting.query({ name: "job", id: job.id })?.sender.visit, true);
  assert.deepEqual(site.accounting.query({ name: "taught-names", user: visit.me.id }), []);

  const unclaimed = site.send("PC1\\guest");
  visit.signOut();
  const next = await site.beginVisit();
  assert.deepEqual([next.readOffers(), await next.claim(unclaimed)], [0, false]);
});

test("a visitor claims no job of another queue", async () => {
  const site = new Site();
  const visit = await site.beginVisit();
  const job = site.send("mobile");
  assert.deepEqual([site.whose(job), visit.readOffers()], ["nobody", 1]);
  site.box.config.visits = { ...site.box.config.visits, queue: "another" };
  assert.deepEqual([visit.readOffers(), await visit.claim(job)], [0, false]);
});

test("somebody whose job was given away is not told about a stranger's earlier job", () => {
  const site = new Site();
  site.send("odile", pc, { leastStrength: "bound" });
  const { id: job } = site.send("abrunel");
  const page = site.signIn("abrunel");
  assert.equal(page.readOffers(), 0);
  site.box.world.must({ name: "assign-job", by, job, user: "karim" as UserId, reason: "his" });
  assert.equal(page.readOffers(), 0);
});

test("the advice to print again ends once the person has done so", async () => {
  const site = new Site();
  site.send("mobile");
  site.wait(10 * minuteMs);
  const page = site.signIn("abrunel");
  assert.equal(page.readOffers(), "late");
  assert.ok(await page.claim(site.send("mobile")));
  assert.equal(page.readOffers(), 0);
});
