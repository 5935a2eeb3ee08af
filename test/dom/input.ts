// Sends the events of a mouse and a keyboard to a page, and does what a browser does by default after them.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { findAll, isDisabled } from "./queries.ts";
import { isVisible } from "./styles.ts";

/** A file by its path, or by its content. */
export type ChosenFile =
  string | { readonly name: string; readonly mimeType: string; readonly buffer: Buffer };

const bubbling = { bubbles: true, cancelable: true, composed: true };
const focusable = "a[href], button, input, select, textarea, summary, [tabindex]";

const windowOf = (element: HTMLElement): Window & typeof globalThis => element.ownerDocument.defaultView!;

const isTextField = (element: HTMLElement): element is HTMLInputElement =>
  element.matches("textarea, input:not([type=checkbox], [type=radio])");

export function click(element: HTMLElement): void {
  const { PointerEvent } = windowOf(element);
  const send = (type: string): boolean =>
    element.dispatchEvent(new PointerEvent(type, { ...bubbling, detail: 1, pointerType: "mouse" }));
  send("pointerdown");
  if (send("mousedown")) element.closest<HTMLElement>(focusable)?.focus();
  for (const type of ["pointerup", "mouseup", "click"]) send(type);
}

export function setValue(field: HTMLElement, value: string, caret = value.length): void {
  const { InputEvent } = windowOf(field);
  // React ignores a value that was set through the element's own property.
  Reflect.set(Object.getPrototypeOf(field), "value", value, field);
  if (isTextField(field) && field.selectionStart !== null) field.setSelectionRange(caret, caret);
  field.dispatchEvent(new InputEvent(field.localName === "select" ? "change" : "input", bubbling));
}

/** Replaces the selected text of a field. */
export function insertText(field: HTMLElement, text: string): void {
  if (!isTextField(field)) return;
  const { value, selectionStart, selectionEnd } = field;
  const head = value.slice(0, selectionStart ?? value.length) + text;
  fill(field, head + value.slice(selectionEnd ?? value.length), head.length);
}

export function fill(field: HTMLElement, text: string, caret?: number): void {
  if (!isTextField(field) || field.readOnly) throw new Error(`not a field to type in: ${field.outerHTML}`);
  setValue(field, field.maxLength < 0 ? text : text.slice(0, field.maxLength), caret);
}

export function setFiles(field: HTMLElement, chosen: ChosenFile | readonly ChosenFile[]): void {
  const { File, Event } = windowOf(field);
  const files = [chosen]
    .flat()
    .map((file) =>
      typeof file === "string"
        ? new File([readFileSync(file)], basename(file))
        : new File([new Uint8Array(file.buffer)], file.name, { type: file.mimeType }),
    );
  Object.defineProperty(field, "files", { value: files, configurable: true });
  field.dispatchEvent(new Event("change", bubbling));
}

/** Presses a key such as `a`, `Enter` or `Control+k`. */
export function press(target: HTMLElement, keys: string): void {
  const { KeyboardEvent } = windowOf(target);
  const name = keys.replace(/^Control\+/, "");
  const key = name === "Space" ? " " : name;
  const code = name.replace(/^\d$/, "Digit$&").replace(/^[a-z]$/i, (letter) => `Key${letter.toUpperCase()}`);
  const ctrlKey = name !== keys;
  const send = (type: string): boolean =>
    target.dispatchEvent(new KeyboardEvent(type, { ...bubbling, key, code, ctrlKey }));
  if (send("keydown")) {
    if (!ctrlKey) actOnKey(target, key);
    else if (code === "KeyA" && isTextField(target)) target.select();
  }
  send("keyup");
}

function actOnKey(target: HTMLElement, key: string): void {
  if (key === "Tab") {
    const stops = findAll(target.ownerDocument.body, focusable).filter(
      (each) => each === target || (each.tabIndex >= 0 && !isDisabled(each) && isVisible(each)),
    );
    stops[stops.indexOf(target) + 1]?.focus();
  } else if (key === "Enter" && target.localName === "input") {
    const form = target.closest("form");
    const button = form?.querySelector<HTMLElement>("[type=submit]");
    if (button) button.click();
    else form?.requestSubmit();
  } else if (!isTextField(target)) {
    if (key === "Enter" || key === " ") target.click();
  } else if (key === "Backspace") fill(target, target.value.slice(0, -1));
  else if (key.length === 1) insertText(target, key);
}
