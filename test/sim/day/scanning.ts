// Visits to a copier, whose scans reach the box seconds to an hour later, in any order. People queue, so one
// session follows another within seconds, and some walk away without signing out.
import { minuteMs } from "#domain/time-units.ts";
import { countdownMs, inactivityMs } from "#terminals/states-and-timeouts.ts";
import type { Day, Visit } from "./day.ts";
import type { Copier, Person } from "./school.ts";

/** How people scan, with the number out of twenty who do so. */
const habits = [
  { addressing: "to its maker", signsIn: true, share: 8 },
  { addressing: "to its maker", signsIn: false, share: 4 },
  { addressing: "from its maker", signsIn: true, share: 2 },
  { addressing: "to a colleague", signsIn: true, share: 2 },
  { addressing: "without a name", signsIn: true, share: 3 },
  { addressing: "without a name", signsIn: false, share: 1 },
] as const;
type Addressing = (typeof habits)[number]["addressing"];

/** For each copier, the function that ends the session at its terminal. */
const signOuts = new WeakMap<Copier, () => void>();

export async function* useCopier(day: Day, maker: Person, copier: Copier): Visit {
  const { occupants, chance, box } = day;
  const { addressing, signsIn } = chance.pick(
    habits.flatMap((habit) => Array.from({ length: habit.share }, () => habit)),
  );
  while (occupants.has(copier)) yield day.seconds(1, 5);
  occupants.set(copier, maker);
  // Whoever does not sign in ignores the terminal, and so a session that was left open there.
  if (signsIn) signOuts.get(copier)?.();
  const signOut = signsIn ? box.signInAtCopier(maker, copier) : undefined;
  if (signOut) signOuts.set(copier, signOut);
  day.tell(`${maker.login} comes to ${copier.name}${signsIn ? " and signs in" : ""}`);
  for (let scans = chance.pick([0, 1, 1, 1, 2]); scans > 0; scans--) {
    yield day.seconds(10, 60);
    day.plan(0, sendScan(day, maker, copier, addressing));
  }
  yield chance.is(0.3) ? day.seconds(1, 5) : day.seconds(15, 120);
  if (signOut && chance.is(0.25)) day.plan(0, timeOut(signOut));
  else signOut?.();
  day.tell(`${maker.login} leaves ${copier.name}`);
  occupants.delete(copier);
}

async function* timeOut(signOut: () => void): Visit {
  yield inactivityMs + countdownMs;
  signOut();
}

async function* sendScan(day: Day, maker: Person, copier: Copier, addressing: Addressing): Visit {
  const { box, chance, auditor, occupants } = day;
  const madeAt = box.clock.now();
  const delay = chance.pick(["at once", "at once", "at once", "late", "under the next person"] as const);
  yield delay === "at once" ? day.seconds(1, 15) : day.seconds(20, delay === "late" ? 3600 : 600);
  const mayWait = (): boolean =>
    delay === "under the next person" && box.clock.now() - madeAt < 59 * minuteMs;
  while (mayWait() && (occupants.get(copier) ?? maker) === maker) yield day.seconds(30, 60);

  const title = day.newTitle();
  const colleague = addressing === "to a colleague" ? chance.pick(day.people) : undefined;
  const recipient = addressing === "to its maker" ? maker : colleague;
  const onCopier = (at: number): Date => new Date(at + copier.clockErrorMs);
  const digits = onCopier(madeAt).toISOString().replace(/\D/g, "").slice(0, 14);
  const pdf = `%PDF-1.4\n${copier.dates === "file" ? `/CreationDate (D:${digits}Z)` : ""}\n%%EOF\n`;
  const mail = [
    `From: ${addressing === "from its maker" ? maker.email : "copier@school.example"}`,
    `To: ${recipient?.email ?? "documents@school.example"}`,
    `Date: ${onCopier(copier.dates === "mail" ? madeAt : box.clock.now()).toUTCString()}`,
    "Content-Type: application/pdf",
    `Content-Disposition: attachment; filename="${title}.pdf"`,
    "Content-Transfer-Encoding: base64",
    "",
    Buffer.from(pdf).toString("base64"),
  ];
  const { id, owner } = await box.mailScan(copier, mail.join("\r\n"));
  auditor.sentScan({ id, title, maker, recipient }, owner);
  for (const event of ["sent", addressing, delay]) auditor.note(`scan ${event}`, title);
  const lateSeconds = Math.round((box.clock.now() - madeAt) / 1000);
  day.tell(
    `${copier.name}, ${copier.clockErrorMs / minuteMs} min ahead, sends ${title} ${addressing} after ${lateSeconds} s`,
  );
}
