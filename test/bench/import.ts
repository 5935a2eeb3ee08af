// A school's list of 20 000 people, with a card and a print code each, taken in by one box as the console sends it; and taken back. Then
// 5 000 people of Gespage in a workbook, whose credit has to be there to the cent.
import { readFile } from "node:fs/promises";
import { systemClock } from "../../daemon/runtime/clock.ts";
import { type BoxProcess, removeDirectory, startBoxProcess } from "../e2e/box-process.ts";
import { workbook } from "../fixtures/workbook.ts";
import { atMost, type Figure } from "./figure.ts";

const people = 20_000;
/** The issue's own figure. */
const mostSeconds = 30;

/** Seconds of processor time: what the import takes of a machine that does other things, too. */
async function processorTime(pid: number): Promise<number> {
  const [user = 0, system = 0] = (await readFile(`/proc/${pid}/stat`, "utf8"))
    .split(" ")
    .slice(13, 15)
    .map(Number);
  return (user + system) / ticksPerSecond;
}
const ticksPerSecond = 100;

export async function benches(): Promise<Figure[]> {
  const box = await startBoxProcess({ config: "version: 1\nlog:\n  level: warn\n" });
  try {
    const rows = Array.from({ length: people }, (_, i) => {
      const number = String(i).padStart(5, "0");
      return `eleve${number};Élève ${number};${i % 40} A;04A1B2${number};${7_000_000_000 + i}`;
    });
    const document = Buffer.from(["Identifiant;Nom;Classe;Badge;Code", ...rows].join("\r\n"));
    const start = systemClock.monotonic();
    const used = await processorTime(box.pid);
    const { id, added, refused } = await box.client.call("POST /api/v1/imports", { document, query: {} });
    const seconds = (systemClock.monotonic() - start) / 1000;
    const busy = Math.round((await processorTime(box.pid)) - used);
    if (added !== people || refused.length > 0)
      throw new Error(`${added} were added, ${refused.length} refused: ${refused[0]?.why}`);
    const before = systemClock.monotonic();
    await box.client.call("DELETE /api/v1/imports/{import}", { params: { import: id } });
    return [
      atMost(
        "20 000 people by a list, with card and code",
        seconds,
        "s",
        mostSeconds,
        `the issue's figure; ${busy} s of processor time`,
      ),
      atMost(
        "the same list taken back",
        (systemClock.monotonic() - before) / 1000,
        "s",
        mostSeconds,
        "as long as taking it in",
      ),
      await leavingGespage(box),
    ];
  } finally {
    await box.stop();
    await removeDirectory(box.data);
  }
}

const moved = 5_000;
/** Cents of each person: none has what the next one has. */
const centsOf = (i: number): number => (i * 37) % 5_000;

async function leavingGespage(box: BoxProcess): Promise<Figure> {
  const rows = Array.from({ length: moved }, (_, i) => [
    `moved${i}`,
    `Person ${i}`,
    (centsOf(i) / 100).toFixed(2).replace(".", ","),
    `0A${1e6 + i}`,
  ]);
  const document = await workbook([["Nom", "Nom affiché", "Crédit", "Numéro carte 1"], ...rows]);
  const start = systemClock.monotonic();
  const { added, refused } = await box.client.call("POST /api/v1/imports", {
    document,
    query: { from: "gespage" },
  });
  const seconds = (systemClock.monotonic() - start) / 1000;
  if (added !== moved || refused.length > 0)
    throw new Error(`${added} were added, ${refused.length} refused: ${refused[0]?.why}`);
  const wrong: string[] = [];
  for (let after: string | undefined, seen = 0; seen < moved; ) {
    const { users, next } = await box.client.call("GET /api/v1/users", {
      query: { search: "moved", limit: 1000, ...(after ? { after } : {}) },
    });
    for (const { login, balance } of users)
      if (balance !== centsOf(Number(login.slice("moved".length))) * 100) wrong.push(login);
    if (users.length === 0) throw new Error(`only ${seen} of ${moved} people are there`);
    after = next;
    seen = seen + users.length;
  }
  if (wrong.length > 0) throw new Error(`${wrong.length} people have another credit, first ${wrong[0]}`);
  return atMost(
    "5 000 people of Gespage from a workbook, with card and credit",
    seconds,
    "s",
    mostSeconds,
    "the issue's figure; all credit compared",
  );
}
