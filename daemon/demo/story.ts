// Tells the story of the three boxes as it happens; every figure is asked of the boxes, and each promise is checked on the way.
import { createHash } from "node:crypto";
import { readdirSync } from "node:fs";
import { money, showMoney } from "../domain/money.ts";
import { testDocument } from "../printing/printers/calibration.ts";
import type { DemoBox, PrintLine } from "./box.ts";
import { type Boxes, type Name, names } from "./boxes.ts";

const card = "25F512BA";
const shown = (amount: number): string => showMoney(money(amount));

export interface StoryResult {
  readonly boxes: number;
  readonly paidIn: number;
  readonly printed: number;
  readonly charged: number;
  readonly left: number;
  readonly printedWhileCut: { readonly hall: number; readonly branch: number };
  readonly books: string;
}

interface View {
  readonly linked: boolean;
  readonly sentence: string;
  readonly boxes: readonly {
    readonly role: string;
    readonly state: string;
    readonly setAside?: number;
    readonly name: string;
    readonly undrained?: number;
  }[];
}

const view = async (box: DemoBox): Promise<View> =>
  (await box.runQuietly("cluster", "status")) as unknown as View;

export async function tellStory(boxes: Boxes, tell: PrintLine): Promise<StoryResult> {
  await grow(boxes, tell);
  await furnish(boxes, tell);
  await elsewhere(boxes, tell);
  const printedWhileCut = await apart(boxes, tell);
  return together(boxes, printedWhileCut, tell);
}

async function grow({ at }: Boxes, tell: PrintLine): Promise<void> {
  tell(
    "Three boxes, each working alone. The one in the hall begins; the others join with a token, one line each:",
  );
  await at("hall").quoin("cluster", "init");
  for (const name of ["library", "branch"] as const) {
    const { token } = await at("hall").runQuietly("cluster", "token");
    tell(`  $ quoin cluster token                        (at the hall: good for one box, 15 minutes)`);
    tell(`  $ quoin cluster join quoin1.…                (at the ${name})`);
    await at(name).runQuietly("cluster", "join", String(token));
    await at("hall").quoin("cluster", "promote", name);
    await at("hall").until(`the ${name} to decide with the others`, async () =>
      allVote(await view(at("hall")), name),
    );
  }
  for (const name of names)
    await at(name).until("everybody to be there", async () => isWhole(await view(at(name))));
  tell(`  ${(await view(at("hall"))).sentence}`);
}

const allVote = ({ boxes }: View, name: string): true | undefined =>
  boxes.some((box) => box.name === name && box.role === "voter") || undefined;
const isWhole = ({ linked, boxes }: View): true | undefined =>
  (linked && boxes.every(({ state }) => state === "reached")) || undefined;

async function furnish({ at, paper }: Boxes, tell: PrintLine): Promise<void> {
  tell(
    "\nWhat is set up at one is there at all: a printer, a queue, prices, and Amélie with two euros and a card.",
  );
  await at("library").quoin("price", "set", "default", "--mono", "0.05", "--color", "0.20");
  await at("branch").quoin("printer", "add", "school", "--uri", `folder:${paper}`);
  await at("hall").quoin("queue", "add", "school", "--pull", "school", "--default");
  await at("hall").quoin("user", "add", "amelie", "--name", "Amélie Brunel", "--limited");
  await at("library").quoin("card", "add", "amelie", card);
  await at("branch").quoin("topup", "amelie", "2.00", "--reason", "cash desk of the branch");
  await at("hall").until(
    "the credit at the hall",
    async () => (await credit(at("hall"))) === 20_000 || undefined,
  );
}

const credit = async (box: DemoBox): Promise<number> =>
  Number((await box.runQuietly("user", "show", "amelie"))["balance"]);
const spendable = async (box: DemoBox): Promise<number> =>
  Number((await box.runQuietly("user", "show", "amelie"))["spendable"]);

/** Three sides, one of them in colour: 0.30. */
const homework = (): Uint8Array => testDocument("Quoin demo");

async function held(box: DemoBox): Promise<readonly { readonly id: string; readonly price?: number }[]> {
  const { jobs } = (await box.runQuietly("job", "list", "--held")) as unknown as {
    jobs: { id: string; price?: number }[];
  };
  return jobs.filter(({ price }) => price !== undefined);
}

const papers = ({ paper }: Boxes): number =>
  readdirSync(paper).filter((name) => name.endsWith(".pdf")).length;

async function elsewhere(boxes: Boxes, tell: PrintLine): Promise<void> {
  const { at } = boxes;
  tell("\nShe sends three pages at the hall, and shows her card at the library:");
  await at("hall").submit(homework(), "amelie", "Homework");
  await at("library").until(
    "the job at the library",
    async () => (await held(at("library"))).length === 1 || undefined,
  );
  const before = papers(boxes);
  await visit(at("library"), "library", tell);
  await at("library").until("the paper", async () => papers(boxes) > before || undefined);
  await settled(at("library"), 17_000);
  tell(
    `  The document came from the hall's box to the library's, was compared, printed once, and no copy is left.`,
  );
  tell(`  She had 2.00 and has ${shown(await credit(at("branch")))}, which the branch knows as well.`);
}

/** Card, everything, print, go. */
async function visit(box: DemoBox, name: Name, tell: PrintLine): Promise<void> {
  tell(`  $ quoin sim card ${card} --terminal ${name}   and 0## on the keypad`);
  await box.runQuietly("sim", "card", card, "--terminal", name);
  await box.runQuietly("sim", "key", "0##", "--terminal", name);
}

const settled = (box: DemoBox, balance: number): Promise<true> =>
  box.until(`a credit of ${shown(balance)}`, async () => (await credit(box)) === balance || undefined);

async function apart(boxes: Boxes, tell: PrintLine): Promise<StoryResult["printedWhileCut"]> {
  const { at, wires } = boxes;
  tell(
    "\nFive jobs of 0.30 wait at the hall, five at the branch. She has 1.70: enough for five of the ten, wherever she prints them.",
  );
  for (const name of ["hall", "branch"] as const)
    for (let i = 1; i <= 5; i++) await at(name).submit(homework(), "amelie", `${name} ${i}`);
  await at("hall").until("ten priced jobs", async () => (await held(at("hall"))).length === 10 || undefined);
  await at("branch").until(
    "ten priced jobs",
    async () => (await held(at("branch"))).length === 10 || undefined,
  );
  await at("branch").until("an amount set aside for the branch", async () =>
    (await setAside(at("hall"), "branch")) > 0 ? true : undefined,
  );
  tell(
    `  As she is known to be about, ${shown(await setAside(at("hall"), "branch"))} of it is set aside for the branch: that much it may spend alone.`,
  );

  tell("\nThe line to the branch is cut. Nobody can ask it anything, and it can ask nobody.");
  wires.cut("branch");
  await at("branch").until("the branch to notice", async () =>
    (await view(at("branch"))).linked ? undefined : true,
  );
  tell(`  The branch says: ${(await view(at("branch"))).sentence}`);
  const before = papers(boxes);
  const atHall = await printAll(at("hall"), boxes);
  const afterHall = papers(boxes);
  const atBranch = await printAll(at("branch"), boxes);
  const hall = afterHall - before;
  const branch = papers(boxes) - afterHall;
  tell(`  At the hall she prints until it says no: ${hall} jobs. ${atHall}`);
  tell(`  At the branch likewise: ${branch} jobs. ${atBranch}`);
  if ((hall + branch) * 3_000 > 17_000)
    throw new Error(`more was printed than there was: ${hall} and ${branch} jobs`);
  tell(`  Together ${shown((hall + branch) * 3_000)}, and never more than the 1.70 there were.`);
  return { hall, branch };
}

const setAside = async (box: DemoBox, name: string): Promise<number> =>
  (await view(box)).boxes.find((one) => one.name === name)?.setAside ?? 0;

/** One after the other, until one is refused. Answers the box's own words. */
async function printAll(box: DemoBox, boxes: Boxes): Promise<string> {
  for (const { id } of await held(box)) {
    const count = papers(boxes);
    const refused = await box.runQuietly("job", "release", id, "--printer", "school").then(
      () => undefined,
      (error: unknown) => refusalIn(error),
    );
    if (refused?.code === "account-limit-reached") return `“${refused.detail}”`;
    if (refused === undefined) await box.until("the paper", async () => papers(boxes) > count || undefined);
  }
  return "";
}

/** Refusal in the output of a command that failed. */
function refusalIn(error: unknown): { readonly code: string; readonly detail: string } {
  const { stdout } = error as { stdout?: string };
  if (stdout === undefined || !stdout.startsWith("{")) throw error;
  return JSON.parse(stdout) as { code: string; detail: string };
}

async function together(
  boxes: Boxes,
  printedWhileCut: StoryResult["printedWhileCut"],
  tell: PrintLine,
): Promise<StoryResult> {
  const { at, wires } = boxes;
  tell("\nThe line is mended. What the branch wrote into its journal is booked, once and in order:");
  wires.mend("branch");
  const left = 17_000 - (printedWhileCut.hall + printedWhileCut.branch) * 3_000;
  for (const name of names) {
    await settled(at(name), left);
    await at(name).until("everybody to be there", async () => isWhole(await view(at(name))));
  }
  for (const name of names)
    tell(
      `  ${name.padEnd(8)} Amélie has ${shown(await credit(at(name)))}, to spend ${shown(await spendable(at(name)))}`,
    );
  const books = await at("hall").until("the same books everywhere", () => sameBooks(boxes));
  const rows = await at("hall").rows();
  const charged = rows
    .flatMap((row) => (row.kind === "job" ? [row.charged] : []))
    .reduce((sum, amount) => sum + amount, 0);
  for (const name of names) {
    const verified = await at(name).runQuietly("ledger", "verify");
    if (verified["ok"] !== true)
      throw new Error(`the books of the ${name} do not verify: ${JSON.stringify(verified)}`);
  }
  tell(
    `\nThe books of all three, to the byte: ${rows.length} rows, SHA-256 ${books.slice(0, 16)}…, and every one of them adds up.`,
  );
  tell(`  paid in 2.00 = printed ${shown(charged)} + left ${shown(left)}`);
  const printed = papers(boxes);
  if (charged + left !== 20_000 || printed * 3_000 !== charged)
    throw new Error(`charged ${charged}, left ${left}, ${printed} jobs on paper`);
  return { boxes: names.length, paidIn: 20_000, printed, charged, left, printedWhileCut, books };
}

async function sameBooks({ at }: Boxes): Promise<string | undefined> {
  const hashes = await Promise.all(
    names.map(async (name) =>
      createHash("sha256")
        .update(JSON.stringify(await at(name).rows()))
        .digest("hex"),
    ),
  );
  return new Set(hashes).size === 1 ? hashes[0] : undefined;
}
