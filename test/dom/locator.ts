// The part of Playwright's Locator that needs no layout. An action waits for exactly one element that is
// visible and enabled.
import { type ChosenFile, click, fill, press, setFiles, setValue } from "./input.ts";
import {
  findAll,
  findByLabel,
  findByRole,
  findByText,
  isChecked,
  isDisabled,
  matchesText,
  type Pattern,
  type RoleOptions,
  readAllText,
  type TextOptions,
} from "./queries.ts";
import { isVisible } from "./styles.ts";
import type { Tab } from "./tab.ts";

type Search = (root: HTMLElement) => HTMLElement[];

interface Filter {
  readonly hasText?: Pattern;
  readonly has?: Locator;
  readonly visible?: boolean;
}

export class Locator {
  readonly #tab: Tab;
  readonly #description: string;
  readonly #search: Search;

  constructor(tab: Tab, description = "page", search: Search = (root) => [root]) {
    this.#tab = tab;
    this.#description = description;
    this.#search = search;
  }

  toString(): string {
    return this.#description;
  }

  getByRole(role: string, options?: RoleOptions): Locator {
    return this.#inside(`${role} ${options?.name ?? ""}`, (root) => findByRole(root, role, options));
  }

  getByLabel(label: Pattern, options?: TextOptions): Locator {
    return this.#inside(`label ${label}`, (root) => findByLabel(root, label, options));
  }

  getByText(text: Pattern, options?: TextOptions): Locator {
    return this.#inside(`text ${text}`, (root) => findByText(root, text, options));
  }

  getByPlaceholder(text: string): Locator {
    return this.locator(`[placeholder*="${text}"]`);
  }

  locator(selector: string, filter?: Filter): Locator {
    const found = this.#inside(selector, (root) =>
      selector === ".." ? [root.parentElement!] : findAll(root, selector),
    );
    return filter === undefined ? found : found.filter(filter);
  }

  filter({ hasText, has, visible }: Filter): Locator {
    const passes = (element: HTMLElement): boolean =>
      (hasText === undefined || matchesText(element.textContent, hasText)) &&
      (has === undefined || has.#search(element).length > 0) &&
      (visible === undefined || isVisible(element) === visible);
    return this.#derive(`with ${hasText ?? has ?? "visibility"}`, (root) =>
      this.#search(root).filter(passes),
    );
  }

  and(other: Locator): Locator {
    return this.#derive(`and ${other}`, (root) =>
      this.#search(root).filter((each) => other.#search(root).includes(each)),
    );
  }

  or(other: Locator): Locator {
    return this.#derive(`or ${other}`, (root) => [...this.#search(root), ...other.#search(root)]);
  }

  nth(index: number): Locator {
    return this.#derive(`number ${index}`, (root) => this.#search(root).slice(index).slice(0, 1));
  }

  readonly page = (): Locator => new Locator(this.#tab);
  readonly first = (): Locator => this.nth(0);
  readonly last = (): Locator => this.nth(-1);
  readonly all = async (): Promise<Locator[]> => this.#findAll().map((_, index) => this.nth(index));
  readonly count = async (): Promise<number> => this.#findAll().length;
  readonly allTextContents = async (): Promise<string[]> => this.#findAll().map((each) => each.textContent);
  readonly textContent = async (): Promise<string> => (await this.#waitForOne()).textContent;
  /** Returns the text without the line breaks that a browser would add, since jsdom has no layout. */
  readonly innerText = (): Promise<string> => this.textContent();
  readonly ariaSnapshot = async (): Promise<string> => readAllText(await this.#waitForOne());
  readonly inputValue = async (): Promise<unknown> => Reflect.get(await this.#waitForOne(), "value");
  readonly getAttribute = async (name: string): Promise<string | null> =>
    (await this.#waitForOne()).getAttribute(name);
  readonly isVisible = async (): Promise<boolean> => this.#findAll().some(isVisible);
  readonly isChecked = async (): Promise<boolean> => isChecked(await this.#waitForOne());
  readonly isDisabled = async (): Promise<boolean> => isDisabled(await this.#waitForOne());
  readonly isEnabled = async (): Promise<boolean> => !(await this.isDisabled());
  readonly scrollIntoViewIfNeeded = (): Promise<void> => this.waitFor();
  readonly click = (): Promise<void> => this.#act(click);
  readonly focus = (): Promise<void> => this.#act((element) => element.focus());
  readonly blur = (): Promise<void> => this.#act((element) => element.blur());
  readonly check = (): Promise<void> => this.#act((element) => isChecked(element) || click(element));
  readonly uncheck = (): Promise<void> => this.#act((element) => isChecked(element) && click(element));

  async waitFor({ state = "visible" }: { readonly state?: string } = {}): Promise<void> {
    const counts = state === "visible" || state === "hidden" ? isVisible : () => true;
    if (state === "visible" || state === "attached") await this.#waitForOne(counts);
    else await this.#tab.until(`${this} to go`, () => !this.#findAll().some(counts));
  }

  fill(text: string): Promise<void> {
    return this.#actInFocus((field) => fill(field, text));
  }

  press(keys: string): Promise<void> {
    return this.#actInFocus((element) => press(element, keys));
  }

  async selectOption(choice: string | { readonly label: string }): Promise<void> {
    const wanted = typeof choice === "string" ? choice : choice.label;
    const { value } = await this.#tab.until(`${wanted} in ${this}`, () =>
      this.#findAll()
        .flatMap((list) => [...list.querySelectorAll("option")])
        .find((option) => option.value === wanted || matchesText(option.label, wanted, { exact: true })),
    );
    await this.#act((list) => setValue(list, value));
  }

  async setInputFiles(files: ChosenFile | readonly ChosenFile[]): Promise<void> {
    setFiles(await this.#waitForOne(), files);
  }

  #derive(step: string, search: Search): Locator {
    return new Locator(this.#tab, `${this} › ${step}`, search);
  }

  #inside(step: string, search: Search): Locator {
    return this.#derive(step, (root) => this.#search(root).flatMap(search));
  }

  #findAll(): HTMLElement[] {
    return [...new Set(this.#search(this.#tab.window.document.documentElement))];
  }

  #waitForOne(isReady: (element: HTMLElement) => boolean = () => true): Promise<HTMLElement> {
    return this.#tab.until(`exactly one ${this}`, () => {
      const found = this.#findAll();
      return found.length === 1 && found.find(isReady);
    });
  }

  async #act(act: (element: HTMLElement) => unknown): Promise<void> {
    await act(await this.#waitForOne((element) => isVisible(element) && !isDisabled(element)));
    await this.#tab.settle();
  }

  #actInFocus(act: (element: HTMLElement) => void): Promise<void> {
    return this.#act(async (element) => {
      element.focus();
      await Promise.resolve(); // React renders what the focus changed
      act(element);
    });
  }
}
