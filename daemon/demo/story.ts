// Runs and narrates the three-box cluster demo. Figures are read from the boxes, and each claim is checked
// along the way.
import { createHash } from "node:crypto";
import { readdirSync } from "node:fs";
import { money, showMoney } from "#domain/money/money.ts";
import { buildCalibrationPdf } from "#printing/printers/calibration.ts";
import type { DemoBox, PrintLine } from "./box.ts";
import { type DemoBoxes, type DemoBoxName, demoBoxNames } from "./boxes.ts";

const card = "25F512BA";
const formatAmount = (amount: number): string => showMoney(money(amount));

export interface StoryResult {
  readonly boxes: number;
  readonly paidIn: number;
  readonly printed: number;
  readonly charged: number;
  readonly left: number;
  readonly printedWhileCut: { readonly hall: number; readonly branch: number };
  readonly books: string;
}

interface ClusterStatus {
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

const readClusterStatus = async (box: DemoBox): Promise<ClusterStatus> =>
  (await box.runQuietly("cluster", "status")) as unknown as ClusterStatus;

export async function runClusterStory(boxes: DemoBoxes, printLine: PrintLine): Promise<StoryResult> {
  await formCluster(boxes, printLine);
  await setUpSite(boxes, printLine);
  await releaseAtOtherBox(boxes, printLine);
  const printedWhileCut = await printWhileCut(boxes, printLine);
  return reconnectAndVerify(boxes, printedWhileCut, printLine);
}

async function formCluster({ at }: DemoBoxes, printLine: PrintLine): Promise<void> {
  printLine(
    "Three boxes, each working alone. The one in the hall begins; the others join with a token, one line each:",
  );
  await at("hall").quoin("cluster", "init");
  for (const name of ["library", "branch"] as const) {
    const { token } = await at("hall").runQuietly("cluster", "token");
    printLine(`  $ quoin cluster token                        (at the hall: good for one box, 15 minutes)`);
    printLine(`  $ quoin cluster join quoin1.…                (at the ${name})`);
    await at(name).runQuietly("cluster", "join", String(token));
    await at("hall").quoin("cluster", "promote", name);
    await at("hall").until(`the ${name} to decide with the others`, async () =>
      isVoter(await readClusterStatus(at("hall")), name),
    );
  }
  for (const name of demoBoxNames)
    await at(name).until("everybody to be there", async () =>
      areAllReachable(await readClusterStatus(at(name))),
    );
  printLine(`  ${(await readClusterStatus(at("hall"))).sentence}`);
}

const isVoter = ({ boxes }: ClusterStatus, name: string): true | undefined =>
  boxes.some((box) => box.name === name && box.role === "voter") || undefined;
const areAllReachable = ({ linked, boxes }: ClusterStatus): true | undefined =>
  (linked && boxes.every(({ state }) => state === "reached")) || undefined;

async function setUpSite({ at, paper }: DemoBoxes, printLine: PrintLine): Promise<void> {
  printLine(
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
    async () => (await readBalance(at("hall"))) === 20_000 || undefined,
  );
}

const readBalance = async (box: DemoBox): Promise<number> =>
  Number((await box.runQuietly("user", "show", "amelie"))["balance"]);
const readSpendable = async (box: DemoBox): Promise<number> =>
  Number((await box.runQuietly("user", "show", "amelie"))["spendable"]);

/** The demo document: three sides, one in colour, costing 0.30. */
const homework = (): Uint8Array => buildCalibrationPdf("Quoin demo");

async function listPricedJobs(
  box: DemoBox,
): Promise<readonly { readonly id: string; readonly price?: number }[]> {
  const { jobs } = (await box.runQuietly("job", "list", "--held")) as unknown as {
    jobs: { id: string; price?: number }[];
  };
  return jobs.filter(({ price }) => price !== undefined);
}

const countPrintedFiles = ({ paper }: DemoBoxes): number =>
  readdirSync(paper).filter((name) => name.endsWith(".pdf")).length;

async function releaseAtOtherBox(boxes: DemoBoxes, printLine: PrintLine): Promise<void> {
  const { at } = boxes;
  printLine("\nShe sends three pages at the hall, and shows her card at the library:");
  await at("hall").submit(homework(), "amelie", "Devoir de sciences");
  await at("library").until(
    "the job at the library",
    async () => (await listPricedJobs(at("library"))).length === 1 || undefined,
  );
  const before = countPrintedFiles(boxes);
  await releaseAllAtTerminal(at("library"), "library", printLine);
  await at("library").until("the paper", async () => countPrintedFiles(boxes) > before || undefined);
  await waitForBalance(at("library"), 17_000);
  printLine(
    `  The document came from the hall's box to the library's, was compared, printed once, and no copy is left.`,
  );
  printLine(
    `  She had 2.00 and has ${formatAmount(await readBalance(at("branch")))}, which the branch knows as well.`,
  );
}

/** Taps the card at a terminal and releases all held jobs with the keypad. */
async function releaseAllAtTerminal(box: DemoBox, name: DemoBoxName, printLine: PrintLine): Promise<void> {
  printLine(`  $ quoin sim card ${card} --terminal ${name}   and 0## on the keypad`);
  await box.runQuietly("sim", "card", card, "--terminal", name);
  await box.runQuietly("sim", "key", "0##", "--terminal", name);
}

const waitForBalance = (box: DemoBox, balance: number): Promise<true> =>
  box.until(
    `a credit of ${formatAmount(balance)}`,
    async () => (await readBalance(box)) === balance || undefined,
  );

async function printWhileCut(
  boxes: DemoBoxes,
  printLine: PrintLine,
): Promise<StoryResult["printedWhileCut"]> {
  const { at, wires } = boxes;
  printLine(
    "\nFive jobs of 0.30 wait at the hall, five at the branch. She has 1.70: enough for five of the ten, wherever she prints them.",
  );
  for (const name of ["hall", "branch"] as const)
    for (let i = 1; i <= 5; i++) await at(name).submit(homework(), "amelie", `${name} ${i}`);
  await at("hall").until(
    "ten priced jobs",
    async () => (await listPricedJobs(at("hall"))).length === 10 || undefined,
  );
  await at("branch").until(
    "ten priced jobs",
    async () => (await listPricedJobs(at("branch"))).length === 10 || undefined,
  );
  await at("branch").until("an amount set aside for the branch", async () =>
    (await readAllowance(at("hall"), "branch")) > 0 ? true : undefined,
  );
  printLine(
    `  As she is known to be about, ${formatAmount(await readAllowance(at("hall"), "branch"))} of it is set aside for the branch: that much it may spend alone.`,
  );

  printLine("\nThe line to the branch is cut. Nobody can ask it anything, and it can ask nobody.");
  wires.cut("branch");
  await at("branch").until("the branch to notice", async () =>
    (await readClusterStatus(at("branch"))).linked ? undefined : true,
  );
  printLine(`  The branch says: ${(await readClusterStatus(at("branch"))).sentence}`);
  const before = countPrintedFiles(boxes);
  const atHall = await printAll(at("hall"), boxes);
  const afterHall = countPrintedFiles(boxes);
  const atBranch = await printAll(at("branch"), boxes);
  const hall = afterHall - before;
  const branch = countPrintedFiles(boxes) - afterHall;
  printLine(`  At the hall she prints until it says no: ${hall} jobs. ${atHall}`);
  printLine(`  At the branch likewise: ${branch} jobs. ${atBranch}`);
  if ((hall + branch) * 3_000 > 17_000)
    throw new Error(`more was printed than there was: ${hall} and ${branch} jobs`);
  printLine(`  Together ${formatAmount((hall + branch) * 3_000)}, and never more than the 1.70 there were.`);
  return { hall, branch };
}

const readAllowance = async (box: DemoBox, name: string): Promise<number> =>
  (await readClusterStatus(box)).boxes.find((entry) => entry.name === name)?.setAside ?? 0;

/** Releases held jobs one by one until the credit runs out, and returns the box's refusal message. */
async function printAll(box: DemoBox, boxes: DemoBoxes): Promise<string> {
  for (const { id } of await listPricedJobs(box)) {
    const count = countPrintedFiles(boxes);
    const refused = await box.runQuietly("job", "release", id, "--printer", "school").then(
      () => undefined,
      (error: unknown) => parseRefusal(error),
    );
    if (refused?.code === "account-limit-reached") return `“${refused.detail}”`;
    if (refused === undefined)
      await box.until("the paper", async () => countPrintedFiles(boxes) > count || undefined);
  }
  return "";
}

/** Parses the refusal from the output of a failed command. */
function parseRefusal(error: unknown): { readonly code: string; readonly detail: string } {
  const { stdout } = error as { stdout?: string };
  if (stdout === undefined || !stdout.startsWith("{")) throw error;
  return JSON.parse(stdout) as { code: string; detail: string };
}

async function reconnectAndVerify(
  boxes: DemoBoxes,
  printedWhileCut: StoryResult["printedWhileCut"],
  printLine: PrintLine,
): Promise<StoryResult> {
  const { at, wires } = boxes;
  printLine("\nThe line is mended. What the branch wrote into its journal is booked, once and in order:");
  wires.mend("branch");
  const left = 17_000 - (printedWhileCut.hall + printedWhileCut.branch) * 3_000;
  for (const name of demoBoxNames) {
    await waitForBalance(at(name), left);
    await at(name).until("everybody to be there", async () =>
      areAllReachable(await readClusterStatus(at(name))),
    );
  }
  for (const name of demoBoxNames)
    printLine(
      `  ${name.padEnd(8)} Amélie has ${formatAmount(await readBalance(at(name)))}, to spend ${formatAmount(await readSpendable(at(name)))}`,
    );
  const books = await at("hall").until("the same books everywhere", () => commonLedgerHash(boxes));
  const rows = await at("hall").rows();
  const charged = rows
    .flatMap((row) => (row.kind === "job" ? [row.charged] : []))
    .reduce((sum, amount) => sum + amount, 0);
  for (const name of demoBoxNames) {
    const verified = await at(name).runQuietly("ledger", "verify");
    if (verified["ok"] !== true)
      throw new Error(`the books of the ${name} do not verify: ${JSON.stringify(verified)}`);
  }
  printLine(
    `\nThe books of all three, to the byte: ${rows.length} rows, SHA-256 ${books.slice(0, 16)}…, and every one of them adds up.`,
  );
  printLine(`  paid in 2.00 = printed ${formatAmount(charged)} + left ${formatAmount(left)}`);
  const printed = countPrintedFiles(boxes);
  if (charged + left !== 20_000 || printed * 3_000 !== charged)
    throw new Error(`charged ${charged}, left ${left}, ${printed} jobs on paper`);
  return { boxes: demoBoxNames.length, paidIn: 20_000, printed, charged, left, printedWhileCut, books };
}

async function commonLedgerHash({ at }: DemoBoxes): Promise<string | undefined> {
  const hashes = await Promise.all(
    demoBoxNames.map(async (name) =>
      createHash("sha256")
        .update(JSON.stringify(await at(name).rows()))
        .digest("hex"),
    ),
  );
  return new Set(hashes).size === 1 ? hashes[0] : undefined;
}
