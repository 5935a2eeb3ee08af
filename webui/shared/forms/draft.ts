// Keeps what was typed into a form, so that it survives Back and a reload. A draft ends when its form is sent, or is
// closed while its page stays.
import { useContext, useEffect, useRef } from "react";
import { Problem } from "../api.ts";
import { listKeptFields, radiosOf, readField, writeField } from "./draft-fields.ts";
import { DraftOwnerContext, historySteps } from "./draft-owner.ts";
import { type Changes, draftKeyOf, loadDraft, saveDraft } from "./draft-storage.ts";
import { type FieldElement, labelOf, listFields } from "./field-elements.ts";

const currentPage = (): string => `${location.pathname} ${new URLSearchParams(location.search).get("tab")}`;

/** The drafts of the forms on the page. Two with one key cannot be told apart, so neither is kept. */
const openDrafts = new Set<Draft>();

interface FieldState {
  /** The label may change, also while the page loads. */
  name: string;
  /** The value before the person changed it. Until then it follows the page. */
  was: string;
  last: string;
  isEdited: boolean;
}

class Draft {
  readonly #form: HTMLElement;
  readonly #key: string;
  readonly #page = currentPage();
  readonly #fields = new Map<FieldElement, FieldState>();
  readonly #observer = new MutationObserver(() => this.update());
  /** The stored changes that are not in the form yet. */
  #waiting: Changes;
  #steps = historySteps;
  #isRestoring = false;
  /** A submitted form keeps no draft unless the box refuses it, or a reload would invite a second submission. */
  isSent = false;

  constructor(form: HTMLElement, key: string) {
    this.#form = form;
    this.#key = key;
    this.#waiting = loadDraft(key);
    this.#observer.observe(form, { subtree: true, childList: true });
    openDrafts.add(this);
  }

  /** Notes that the person has changed a field. */
  noteEdit(target: FieldElement): void {
    if (!this.#isRestoring) this.#waiting = {};
    this.#steps = historySteps;
    if (this.isSent)
      for (const state of this.#fields.values()) Object.assign(state, { was: state.last, isEdited: false });
    this.isSent = false;
    const state = this.#fields.get((target.type === "radio" && radiosOf(target)[0]) || target);
    if (state) state.isEdited = true;
  }

  /** A list sends no event when it changes, so any click or key may have changed one. */
  noteUse(): void {
    for (const [field, state] of this.#fields) state.isEdited ||= field.matches("[data-choice]");
  }

  update(): void {
    if (!openDrafts.has(this) || this.#isRestoring) return;
    const isAmbiguous = [...openDrafts].some((other) => other !== this && other.#key === this.#key);
    if (isAmbiguous || this.isSent) this.#waiting = {};
    const fields = this.#readFields();
    const changes = { ...this.#waiting };
    for (const [, { name, was, last }] of fields) if (last !== was) changes[name] = [was, last];
    saveDraft(this.#key, isAmbiguous || this.isSent ? {} : changes);
    this.#restoreNext(fields);
  }

  close(): void {
    this.#observer.disconnect();
    openDrafts.delete(this);
    if (this.#page === currentPage() && this.#steps === historySteps) saveDraft(this.#key, {});
  }

  #readFields(): [FieldElement, FieldState][] {
    const counts = new Map<string, number>();
    return listKeptFields(this.#form).map((field) => {
      const label = labelOf(field);
      counts.set(label, (counts.get(label) ?? 0) + 1);
      const last = readField(field);
      const name = `${label} ${counts.get(label)}`;
      const state = this.#fields.get(field) ?? { name, was: last, last, isEdited: false };
      this.#fields.set(field, Object.assign(state, { name, last }, !state.isEdited && { was: last }));
      return [field, state];
    });
  }

  /** One field at a time, since it may bring others. A value that has changed since the draft began is left alone. */
  #restoreNext(fields: readonly [FieldElement, FieldState][]): void {
    for (const [field, state] of fields) {
      const [was, typed] = this.#waiting[state.name] ?? [];
      if (typed === undefined || state.last !== was || field.disabled) continue;
      this.#isRestoring = true;
      const isWritten = writeField(field, typed);
      this.#isRestoring = false;
      if (!isWritten) continue;
      state.isEdited = true;
      delete this.#waiting[state.name];
      setTimeout(() => this.update());
      return;
    }
  }
}

export interface Sending {
  readonly route?: string | undefined;
  readonly isPending: boolean;
  readonly error: unknown;
}

/** Returns the handlers with which a form tells its draft what happens. */
export function useDraft(form: HTMLElement, record: unknown, action: Sending | undefined) {
  const owner = useContext(DraftOwnerContext);
  const draft = useRef<Draft>(undefined);
  const errorWhenSent = useRef<unknown>(undefined);
  const recordKey = JSON.stringify(record);
  const { route, isPending, error } = action ?? {};
  useEffect(() => {
    // A form in a row is about that row, which the address does not name.
    if (owner === undefined || (recordKey === undefined && form.closest("tr, li"))) return;
    const heading = form.closest("[role=dialog]")?.getAttribute("aria-labelledby");
    const title = heading && document.getElementById(heading)?.textContent;
    const [first] = listFields(form);
    const parts = [location.pathname + location.search, title, route, first && labelOf(first), recordKey];
    const opened = new Draft(form, draftKeyOf(owner, parts));
    draft.current = opened;
    return () => opened.close();
  }, [form, owner, route, recordKey]);
  useEffect(() => {
    const { current } = draft;
    if (!current) return;
    // After a fault or without an answer, nobody knows whether the act was done.
    const isRefused = error
      ? error instanceof Problem && error.status < 500 && error !== errorWhenSent.current
      : form.querySelector("[aria-invalid=true]");
    if (isPending) current.isSent = true;
    else if (isRefused) current.isSent = false;
    // A field cannot be filled in while React is at work.
    queueMicrotask(() => current.update());
  });
  return {
    noteEdit: (target: EventTarget): void => draft.current?.noteEdit(target as FieldElement),
    noteUse: (): void => draft.current?.noteUse(),
    end: (): void => {
      errorWhenSent.current = error;
      if (draft.current) draft.current.isSent = true;
      draft.current?.update();
    },
  };
}
