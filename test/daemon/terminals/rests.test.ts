// Tests what a terminal does with the rest of a stopped print.
import assert from "node:assert/strict";
import { test } from "node:test";
import type { PrinterName } from "#domain/ids.ts";
import type { RestOrigin } from "#domain/jobs/job.ts";
import { money } from "#domain/money/money.ts";
import { newUserSession, offerOf, type Row } from "#terminals/job-selection.ts";
import { buildScreen } from "#terminals/session-screen.ts";
import { listAutomaticRows } from "#terminals/transitions/printing-transitions.ts";
import { amelie, buildDocumentFacts, hall, jobOf } from "../state/school.ts";
import { press, startSessionWithCard } from "./terminal-simulation.ts";

test("when a jammed print is ended to be resumed elsewhere, the terminal shows only its result and prints no further job", () => {
  const life = startSessionWithCard("card-amelie");
  press(life, "0", "enter", "enter");
  const id = life.lastId;
  life.receive({ name: "progress", id, progress: { state: "stopped", resumable: true } });
  const settled = {
    charged: money(50),
    refunded: money(50),
    impressions: 1,
    verified: true,
    heldAgain: false,
    rest: { printer: "hall", page: 2 },
  };
  const effects = life.receive({ name: "ended", id, settled });
  assert.deepEqual(
    effects.filter(({ name }) => name === "release" || name === "list"),
    [],
  );
  const screen = buildScreen(life.session, life.now);
  assert.ok(screen.state === "result");
  assert.deepEqual([screen.sealed, screen.person, screen.ended[0]?.rest], [true, "", settled.rest]);
});

test("a card tap resumes a jammed job automatically only on another printer, and only if the page to resume from is certain", () => {
  const annex = "annex" as PrinterName;
  const person = {
    id: amelie,
    login: "amelie",
    name: "Amélie",
    hasPin: false,
    release: "automatic",
  } as const;
  const printersFor = (rest: RestOrigin, printers: readonly PrinterName[]) => {
    const job = { ...jobOf("j1-rest1", buildDocumentFacts(3), "proven"), rest };
    const answer = { lines: [], total: money(500), impressions: 1, impressionsColor: 0, sheets: 1 };
    const row: Row = {
      job,
      ticket: job.ticket,
      chosen: false,
      offers: printers.map((printer) => ({ printer, answer })),
    };
    return listAutomaticRows({ ...newUserSession(person, 0), rows: [row] }).map(
      (each) => offerOf(each)?.printer,
    );
  };
  assert.deepEqual(printersFor({ printer: hall, at: 0, certain: true }, [hall, annex]), [annex]);
  assert.deepEqual(printersFor({ printer: hall, at: 0, certain: true }, [hall]), []);
  assert.deepEqual(printersFor({ printer: hall, at: 0 }, [annex]), []);
});
