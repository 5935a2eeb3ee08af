// Ties the pages of one terminal without scripts to its sessions: which page an address shows, and which form acts.
//
// Each page has a token that is signed for the screen's cookie, so another site cannot post its forms. A form that is
// sent twice acts once. A key's name is a digest of its meaning, price included, so a stale page cannot confirm a
// changed price. Each address names its session, so an old page expires when the next person comes. A GET sends
// nothing to the session, so a reload does not keep it open.
import { createHash } from "node:crypto";
import { fitsKeypad, performAction, type Typed } from "#terminals/panel/actions.ts";
import type { PageFrame } from "#terminals/panel/html.ts";
import {
  listKeys,
  navigationKey,
  type PanelKey,
  type PanelPage,
  type PanelViewer,
} from "#terminals/panel/page.ts";
import { buildPanelPage, underCountdown } from "#terminals/panel/screen-page.ts";
import { isStartScreen } from "#terminals/panel/sign-in-pages.ts";
import type { Screen } from "#terminals/screen.ts";
import { passwordEntryMs } from "#terminals/states-and-timeouts.ts";
import type { TerminalHandle } from "#terminals/terminal.ts";
import { type PanelQuery, panelAddress } from "./address.ts";

export interface SentForm extends Typed {
  readonly token: string;
  /** The names of its fields, among them that of the key that was pressed. */
  readonly names: readonly string[];
}

export interface ShownPage extends Pick<PageFrame, "reload"> {
  readonly page: PanelPage;
  nameOf(key: PanelKey): string;
}

/** A reload can swallow a touch, so pages on which people choose reload less often. */
const reloadSeconds = { languages: 15, choosing: 5, watching: 2 } as const;
const maxRememberedForms = 100;
const reopenName = "reopen";

const isVacant = (screen: Screen): boolean => isStartScreen(screen) || "signedOut" in screen;

const digest = (value: unknown): string =>
  createHash("sha256").update(JSON.stringify(value)).digest("hex").slice(0, 16);

/** A key's name begins with its kind, which can still be read once the screen has lost the key. */
type KeyKind = "print" | "sign-in" | "key";

function kindOf(screen: Screen, { action, terms }: PanelKey): KeyKind {
  if (terms !== undefined) return "print";
  return isStartScreen(screen) && (action.on === "digits" || action.on === "login") ? "sign-in" : "key";
}

const wasPressed = ({ names }: SentForm, kind: KeyKind): boolean =>
  names.some((name) => name.startsWith(`${kind}-`));

/**
 * A key's name is a digest of all that it means, its price included. A form therefore acts only if the screen still
 * has that very key. What a keypad's key means depends on the screen.
 */
function nameKey(screen: Screen, key: PanelKey): string {
  const shown = underCountdown(screen);
  const subject = [
    shown.state,
    "job" in shown && shown.job,
    "text" in shown && shown.text,
    "title" in shown && shown.title,
    "titles" in shown && shown.titles,
  ];
  const isByKeypad = key.action.on === "keys" || (key.action.on === "digits" && !isStartScreen(shown));
  return `${kindOf(shown, key)}-${digest([key, isByKeypad && subject])}`;
}

/**
 * The page for the code can be open at any moment, so a reload might wipe what somebody is typing. A page that one
 * person has asked for, or that speaks of them, must not wait for the next person.
 */
function planSignInReload(screen: Screen, { view, language, notice }: PanelQuery): ShownPage["reload"] {
  const isForAnybody = screen.state === "idle" && !screen.confirmsCopies && !(view || language || notice);
  return isForAnybody ? undefined : { seconds: passwordEntryMs / 1000, address: panelAddress({}) };
}

export class Panel {
  readonly #terminal: TerminalHandle;
  readonly #id: string;
  /** Where each of the latest forms led, by its digest. */
  readonly #outcomes = new Map<string, Promise<PanelQuery>>();
  #lastForm: Promise<unknown> = Promise.resolve();

  /** `id` is random, so that no page from before a restart fits a later session. */
  constructor(terminal: TerminalHandle, id: string) {
    this.#terminal = terminal;
    this.#id = id;
  }

  get #session(): string {
    return `${this.#id}.${this.#terminal.handovers()}`;
  }

  /** Returns the page of an address, or the address to go to instead. It sends nothing to the session. */
  show(query: PanelQuery, viewer: PanelViewer): ShownPage | string {
    const screen = this.#terminal.screen();
    const session = this.#session;
    // Every page that enters the browser's history names its session.
    if (query.session === undefined) return panelAddress({ ...query, session });
    if (query.session !== session)
      return isVacant(screen) ? panelAddress({ session }) : showExpired(query, viewer);
    const page: PanelPage = {
      ...buildPanelPage(screen, viewer),
      ...(query.notice === "changed" && { title: viewer.say("scriptless.changed") }),
      ...(query.notice === "not-digits" && { heading: viewer.say("screen.not-recognised") }),
    };
    const reload =
      page.entry && isStartScreen(screen)
        ? planSignInReload(screen, query)
        : this.#planReload(screen, page, query);
    return { page, reload, nameOf: (key) => nameKey(screen, key) };
  }

  #planReload(screen: Screen, page: PanelPage, { notice: _, ...query }: PanelQuery): ShownPage["reload"] {
    // A field is left alone for as long as the session would accept it.
    if (page.entry)
      return { seconds: Math.ceil(this.#terminal.msUntilTimeout() / 1000) + 1, address: panelAddress(query) };
    const isChoosing = page.documents || page.choices?.length || "order" in screen;
    const seconds =
      query.view === "languages"
        ? reloadSeconds.languages
        : reloadSeconds[isChoosing ? "choosing" : "watching"];
    // The next in the queue shows their card while a print is still on the screen.
    const isLeaving = ["releasing", "result"].includes(screen.state) && !query.language && !query.page;
    const awaitsSignIn = isVacant(screen) || screen.state === "checking" || isLeaving;
    return { seconds, address: panelAddress(awaitsSignIn ? { language: query.language } : query) };
  }

  /** Carries out forms one at a time, and each only once. Returns where the browser goes next. */
  submit(query: PanelQuery, form: SentForm, viewer: PanelViewer): Promise<PanelQuery> {
    // Another key or another code on the same page is not a repeat.
    const id = digest(form);
    const known = this.#outcomes.get(id);
    if (known) return known;
    const outcome = this.#lastForm.then(() => this.#act(query, form, viewer));
    this.#lastForm = Promise.allSettled([outcome]);
    this.#outcomes.set(id, outcome);
    const [oldest = ""] = this.#outcomes.keys();
    if (this.#outcomes.size > maxRememberedForms) this.#outcomes.delete(oldest);
    return outcome;
  }

  /**
   * A page with a field does not show a session that a card has opened since. Whoever signs in there ends that
   * session, as another card would. A visitor stays, since they may have change to take.
   */
  async #endUnseenSession(): Promise<void> {
    const shown = underCountdown(this.#terminal.screen());
    if (shown.state === "pin" || ("person" in shown && !shown.visitor))
      await this.#terminal.touch({ on: "leave" });
  }

  async #act({ notice: _, ...query }: PanelQuery, form: SentForm, viewer: PanelViewer): Promise<PanelQuery> {
    if (form.names.includes(reopenName)) return { session: this.#session };
    if (wasPressed(form, "sign-in") && form.typed !== "") await this.#endUnseenSession();
    const screen = this.#terminal.screen();
    // The page for the code never reloads, so it has to work however many sessions have come and gone.
    if (query.session !== this.#session && !isStartScreen(screen)) return query;
    const key = [screen, underCountdown(screen)]
      .flatMap((each) => listKeys(buildPanelPage(each, viewer)))
      .find((each) => form.names.includes(nameKey(screen, each)));
    if (!key) return wasPressed(form, "print") ? { ...query, notice: "changed" } : query;
    const { action } = key;
    const here = { session: this.#session, language: query.language };
    if (action.on === "digits" && !fitsKeypad(form.typed)) return { ...query, ...here, notice: "not-digits" };
    const cards = this.#terminal.cards();
    await performAction(this.#terminal, action, form, viewer);
    // The page that follows is then the next question, or the print.
    await this.#terminal.prepared();
    if (action.on === "navigate") return { ...here, ...action.to };
    const maySignIn = !("person" in underCountdown(screen)) && this.#terminal.cards() === cards;
    if (!maySignIn) return here;
    return {
      ...here,
      session: this.#session,
      view: isStartScreen(this.#terminal.screen()) ? query.view : undefined,
    };
  }
}

/** Stands for a page of an earlier session while somebody is signed in, who may have just shown their card. */
const showExpired = ({ session }: PanelQuery, { say, place }: PanelViewer): ShownPage => ({
  page: {
    title: place,
    heading: say("scriptless.expired"),
    sentences: [say("scriptless.expired.hint")],
    right: navigationKey(say("kiosk.on"), {}),
  },
  reload: { seconds: reloadSeconds.choosing, address: panelAddress({ session }) },
  nameOf: () => reopenName,
});
