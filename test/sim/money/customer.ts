// Somebody at a simulated terminal. They see only its screen, and work through their errand with its keys, its
// coin slot and its copier. Unless they are careful, they press wrong keys and may walk away at any step.
import type { ScreenOf } from "#terminals/screen.ts";
import type { TerminalKey } from "#terminals/states-and-timeouts.ts";
import type { Scene } from "./actions/action.ts";
import type { ShownScreen } from "./audit/observations.ts";
import { coinValues } from "./coin-machine.ts";
import type { CopyRun } from "./copier.ts";
import { cardOf, codeOf, type Person } from "./school.ts";

export interface Errand {
  readonly prints?: boolean;
  readonly copies?: CopyRun | undefined;
  /** How many coins they insert, apart from those that a print lacks. */
  readonly coins?: number;
  /** A guest has only a code. */
  readonly isGuest?: boolean;
  readonly isCareful?: boolean;
  /** They answer every question, and go as soon as the screen says that they may. */
  readonly leavesEarly?: boolean;
  /** They start a copier without a lock, instead of asking for it. */
  readonly copiesUnasked?: boolean;
  /** Called when the first print or copy begins. */
  readonly onBegin?: () => void;
}

/** `person` is absent for a visitor who has no account. */
export type CustomerScene = Omit<Scene, "person"> & { readonly person?: Person };

const keys: readonly TerminalKey[] = ["0", "1", "2", "3", "4", "5", "6", "7", "8", "9", "enter", "back"];
const patienceMs = 150_000;
/** The terminal asks about copies once the counters have rested. */
const questionMs = 7_000;
const firstCopyDelays = [0, 3_000, 25_000];
const maxSignIns = 3;
const maxPrintTries = 3;
const maxCopierTries = 8;

export class Customer {
  readonly #scene: CustomerScene;
  readonly #errand: Errand;
  readonly #usesTouch: boolean;
  #printTries: number;
  #copies: CopyRun | undefined;
  #copierTries = 0;
  #coins: number;
  #signIns = 0;
  #isSignedIn = false;
  #hasBegun = false;
  #isGone = false;

  constructor(scene: CustomerScene, errand: Errand) {
    this.#scene = scene;
    this.#errand = errand;
    this.#usesTouch = scene.site.chance.is(0.5);
    this.#printTries = errand.prints ? maxPrintTries : 0;
    this.#copies = errand.copies;
    this.#coins = scene.person?.neverPays ? 0 : (errand.coins ?? 0);
  }

  async visit(): Promise<void> {
    const { site, box } = this.#scene;
    const { clock, chance, events } = site;
    const until = site.now + patienceMs;
    while (!this.#isGone && site.now < until) {
      await clock.sleep(750 + chance.below(1_000));
      const { screen } = box.terminal;
      if (!screen) this.#isGone = this.#isSignedIn || chance.is(0.2);
      else if (this.#isSignedIn && this.#slips(0.03))
        return events.count("session that its person walked away from");
      else if (this.#slips(0.03)) {
        events.count("wrong key");
        this.#press(chance.pick(keys));
      } else await this.#react(screen);
    }
  }

  #slips(probability: number): boolean {
    return !this.#errand.isCareful && this.#scene.site.chance.is(probability);
  }

  #press(key: TerminalKey): void {
    this.#scene.box.terminal.press(key);
  }

  #type(digits: string): void {
    for (const digit of digits.replace(/\D/g, "")) this.#press(digit as TerminalKey);
    this.#press("enter");
  }

  async #react(screen: ShownScreen): Promise<void> {
    const { person, box } = this.#scene;
    const isOwn = person ? box.terminal.user === person.id : "visitor" in screen;
    if (screen.state === "checking") return;
    if (this.#isSignedIn && !isOwn) this.#isGone = true;
    else if (!isOwn || (person && this.#signIns === 0)) this.#signIn(screen);
    else if (box.terminal.isCountingDown) this.#press("enter");
    else {
      this.#isSignedIn = true;
      await this.#goOn(screen);
    }
  }

  #signIn(screen: ShownScreen): void {
    const { site, box, person } = this.#scene;
    const { chance, events, changeCodes } = site;
    const takesCode = ["idle", "message", "result"].includes(screen.state) || box.terminal.isCountingDown;
    if (++this.#signIns > maxSignIns) this.#isGone = true;
    else if (person && !this.#errand.isGuest && (!takesCode || chance.is(0.7))) {
      events.count(box.terminal.user ? "sign-in during another's session" : "sign-in by card");
      box.terminal.showCard(cardOf(person));
    } else if (person && takesCode) {
      events.count("sign-in by code");
      this.#type(codeOf(person));
    } else if (screen.state === "code" && screen.voucher) this.#press("enter");
    else if (screen.state !== "idle") this.#press("back");
    else if (changeCodes.length > 0 && chance.is(0.5)) {
      events.count("change voucher typed");
      this.#type(changeCodes.pop() as string);
    } else if (chance.is(0.3) || !this.#insertCoin()) this.#press("enter");
  }

  async #goOn(screen: ShownScreen): Promise<void> {
    const { chance, events } = this.#scene.site;
    switch (screen.state) {
      case "opening":
        return;
      case "told":
        events.count("message read at a terminal");
        return this.#press("back");
      case "list":
      case "copying":
        return this.#chooseNext(screen);
      case "job":
      case "basket":
        return this.#confirm(screen);
      case "payer":
        events.count("payer chosen at a terminal");
        return this.#press(chance.pick<TerminalKey>(["1", "2", "back"]));
      case "question":
      case "price-changed":
        if (this.#errand.leavesEarly) return this.#press("choices" in screen && !screen.same ? "1" : "enter");
        return this.#press(chance.pick<TerminalKey>(["1", "enter", "enter", "back"]));
      case "releasing":
      case "stopped":
        return this.#watchPrint(screen);
      case "result":
        return this.#readResult(screen);
      case "copy-question":
        return this.#answer(screen);
      case "receipt":
      case "change":
        return this.#takeChange(screen);
      default:
        return this.#press("back");
    }
  }

  #insertCoin(): boolean {
    const { site, box } = this.#scene;
    this.#coins = Math.max(0, this.#coins - 1);
    return box.coins.insert(site.chance.pick(coinValues));
  }

  async #chooseNext(screen: ScreenOf<"list" | "copying">): Promise<void> {
    const { site, box } = this.#scene;
    if (this.#coins > 0) this.#insertCoin();
    else if (screen.state === "list" && this.#printTries > 0 && screen.jobs > 0) this.#chooseJobs(screen);
    else if (this.#copies && this.#copierTries++ < maxCopierTries) await this.#copy(screen, this.#copies);
    else if (screen.coins?.returnable && site.chance.is(0.7)) box.coins.pressLever();
    else this.#leave();
  }

  /** Many people do not sign out. */
  #leave(): void {
    const { site, box } = this.#scene;
    if (this.#slips(0.15)) {
      site.events.count("session that its person walked away from");
      this.#isGone = true;
    } else if (this.#usesTouch) box.terminal.touch({ on: "leave" });
    else this.#press("back");
  }

  #chooseJobs(screen: ScreenOf<"list">): void {
    const { site, box } = this.#scene;
    const printable = screen.rows.filter(({ price, away }) => price !== undefined && !away);
    const unchosen = printable.filter(({ chosen }) => !chosen);
    const next = screen.chosen === 0 || site.chance.is(0.8) ? unchosen[0] : undefined;
    if (next && this.#usesTouch) box.terminal.touch({ on: "document", job: next.job });
    else if (next) this.#press(String(screen.rows.indexOf(next) + 1) as TerminalKey);
    else if (printable.length === 0) this.#printTries = 0;
    else if (this.#usesTouch) this.#confirm(screen);
    else this.#press("enter");
  }

  #confirm({ order, takesCoins, slot, payer, state }: ScreenOf<"list" | "job" | "basket">): void {
    const { site, box, person } = this.#scene;
    const mayPay = (takesCoins || slot) && !person?.neverPays;
    if (this.#printTries === 0 || !order) return this.#press("back");
    if (order.missing && mayPay && site.chance.is(0.8)) return void this.#insertCoin();
    if (state !== "list" && payer?.keys && site.chance.is(0.2)) return this.#press("9");
    this.#printTries -= 1;
    if (this.#usesTouch) box.terminal.touch({ on: "print", total: order.total });
    else this.#press("enter");
  }

  #begin(): void {
    if (!this.#hasBegun) this.#errand.onBegin?.();
    this.#hasBegun = true;
  }

  #watchPrint(screen: ScreenOf<"releasing" | "stopped">): void {
    const { site, box } = this.#scene;
    const { chance, events } = site;
    if (!this.#hasBegun) events.count(screen.of > 1 ? "print of several documents" : "print at a terminal");
    this.#begin();
    if (screen.state === "stopped") events.count("jam on the screen");
    const mayLeave = this.#errand.leavesEarly && screen.progress === "printing";
    if (mayLeave || this.#slips(screen.state === "stopped" ? 0.1 : 0.04)) {
      events.count("print that goes on after its session");
      this.#isGone = true;
      if (chance.is(0.5)) this.#press("back");
    } else if (this.#slips(screen.state === "stopped" ? 0.1 : 0.02)) {
      events.count("print stopped at a terminal");
      if (screen.state === "stopped") this.#press(screen.mayStop ? "2" : "3");
      else box.terminal.touch({ on: "stop" });
    }
  }

  async #readResult({ waiting, ended, sealed }: ScreenOf<"result">): Promise<void> {
    const { site } = this.#scene;
    const isShort = ended.some(({ rest, waits }) => rest || waits);
    if (isShort && waiting > 0 && this.#printTries > 0 && site.chance.is(0.6)) return this.#press("enter");
    this.#printTries = 0;
    if (!this.#copies || sealed || this.#copierTries++ >= maxCopierTries) return this.#leave();
    if (this.#skipsAsking()) return this.#copyUnasked(this.#copies);
    site.events.count("copier asked for after a print");
    this.#askForCopier();
  }

  #skipsAsking(): boolean {
    const { copier } = this.#scene.box;
    return !copier.hasLock && !copier.isRunning && (this.#errand.copiesUnasked || this.#slips(0.6));
  }

  /** The copier works anyway, so they just press Start, some only after the goodbye, and look at the screen afterwards. */
  async #copyUnasked(run: CopyRun): Promise<void> {
    const { site, box } = this.#scene;
    this.#copies = undefined;
    await site.clock.sleep(site.chance.pick(firstCopyDelays));
    if (box.copier.isRunning) return;
    await box.copier.run(run);
    await site.clock.sleep(questionMs);
    if (box.terminal.screen?.state === "copy-question") await this.#answer(box.terminal.screen);
  }

  async #answer({ payers }: ScreenOf<"copy-question">): Promise<void> {
    const { site, box, person } = this.#scene;
    const { chance, clock } = site;
    if (!person || chance.is(0.2))
      return this.#usesTouch ? box.terminal.touch({ on: "not-mine" }) : this.#press("back");
    if (this.#usesTouch) box.terminal.touch({ on: "payer", purse: chance.pick(payers).purse });
    else this.#press("enter");
    await clock.sleep(2_000);
    if (box.terminal.screen?.state !== "idle" || this.#slips(0.1)) return;
    if (chance.is(0.7)) box.terminal.showCard(cardOf(person));
    else this.#type(codeOf(person));
  }

  #askForCopier(): void {
    if (this.#usesTouch) this.#scene.box.terminal.touch({ on: "photocopy" });
    else this.#press("9");
  }

  #choosePayer({ copyPayers }: ScreenOf<"list">): void {
    const { site, box } = this.#scene;
    if (!this.#usesTouch || !copyPayers) return this.#press("9");
    box.terminal.touch({ on: "payer", purse: site.chance.pick(copyPayers.choices).purse });
  }

  async #copy(screen: ScreenOf<"list" | "copying">, run: CopyRun): Promise<void> {
    const { site, box } = this.#scene;
    const { chance, clock } = site;
    if (screen.state === "list" && screen.copier?.key)
      return this.#skipsAsking() ? this.#copyUnasked(run) : this.#askForCopier();
    if (!screen.copied || screen.copied.obstacle === "busy" || box.copier.isRunning) return;
    if (screen.state === "list" && screen.payer?.keys && this.#slips(0.3)) return this.#choosePayer(screen);
    this.#copies = this.#slips(0.2) ? { ...run, sides: 1 + chance.below(3) } : undefined;
    this.#begin();
    const running = box.copier.run(run);
    if (this.#slips(0.2)) await Promise.race([running, clock.sleep(2_000)]).then(() => this.#leave());
    else await running;
  }

  #takeChange(screen: ScreenOf<"receipt" | "change">): void {
    const { events, changeCodes } = this.#scene.site;
    const code = screen.state === "change" ? screen.code : screen.ending?.receipt?.voucher?.code;
    if (screen.state === "receipt" && screen.ending?.receipt) events.count("receipt of a visitor");
    if (code && !changeCodes.includes(code)) {
      events.count("change as a voucher");
      changeCodes.push(code);
    }
    this.#press("back");
  }
}
