// Writes a page of the terminal without scripts as tables and forms, which also work without their style. Pure.
import { escapeHtml } from "#runtime/mail/html.ts";
import { sanitizeText } from "../text/cell-text.ts";
import type { DocumentRow, Field, Optional, PanelKey, PanelPage } from "./page.ts";

export interface PageFrame {
  readonly language: string;
  readonly reload?: { readonly seconds: number; readonly address: string } | undefined;
  /** Set for a page that a key has led to. It ignores touches for a moment, such as the second of a double tap. */
  readonly isSettling?: boolean;
  readonly form?: { readonly address: string; readonly token: string; nameOf(key: PanelKey): string };
}

export const maxTypedLength = 256;

const style = `
body { margin: 0; background: #f9f7f3; color: #1a2332; font: 20px/26px Arial, "Liberation Sans", sans-serif; }
form, p { margin: 0; }
table { width: 100%; border-collapse: collapse; table-layout: fixed; }
td { padding: 0; vertical-align: middle; word-wrap: break-word; }
h1 { margin: 0 0 6px; font-size: 40px; line-height: 48px; }
h1.long { font-size: 26px; line-height: 32px; }
p, label { color: #404a5a; }
input { width: 100%; height: 72px; margin: 0; padding: 0 4px; border: 2px solid #636b79; border-radius: 10px;
  background: #fff; color: #1a2332; font: bold 22px Arial, "Liberation Sans", sans-serif; text-align: center;
  white-space: normal; vertical-align: top; -webkit-appearance: none; -webkit-box-sizing: border-box; box-sizing: border-box; }
input.long { font-size: 18px; }
.line { white-space: nowrap; overflow: hidden; text-overflow: ellipsis; font-weight: bold; font-size: 22px; }
.top td { height: 63px; padding: 0 16px; border-bottom: 1px solid #d6d2c9; background: #fff; }
.top .line { font-size: 24px; line-height: 30px; }
.top p { color: #1a2332; font-weight: bold; }
.top input { height: 60px; border: 0; color: #0b5f59; font-size: 20px; font-weight: normal; text-align: right; }
.body { height: 320px; padding: 0 96px; }
.question { vertical-align: bottom; }
.question .keys { margin-bottom: 12px; }
.good { color: #1b5626; font-weight: bold; }
.keys, .entry, .progress { margin-top: 20px; }
.keys td, .entry td { padding: 4px 8px 4px 0; vertical-align: bottom; }
.entry input { height: 88px; }
.entry input.field { border-color: #0b5f59; font-size: 36px; white-space: pre; }
.entry label input.field { font-size: 22px; }
.dense { padding: 0 16px; font-size: 18px; line-height: 22px; }
.dense h1 { font-size: 24px; line-height: 28px; }
.dense .keys, .dense .entry { margin-top: 4px; }
.dense .keys input, .dense .entry input { height: 60px; }
.progress td { height: 36px; border: 4px solid #f9f7f3; background: #d6d2c9; }
.progress td.done { background: #566072; }
.list { height: 320px; vertical-align: top; }
.list td { height: 79px; padding: 0 16px; border-bottom: 1px solid #d6d2c9; }
.list p.long { font-size: 16px; line-height: 17px; }
.list input { height: 64px; border-color: #0b5f59; color: #0b5f59; }
.foot td { height: 94px; padding: 0 16px; border-top: 1px solid #d6d2c9; background: #fff; }
.foot td.between { padding: 0; }
.foot input.prints { border-color: #0b5f59; background: #0b5f59; color: #fff; }
.settling { position: fixed; top: 0; left: 0; width: 100%; height: 100%; visibility: hidden;
  -webkit-animation: settling 0.4s; animation: settling 0.4s; }
@-webkit-keyframes settling { from, to { visibility: visible; } }
@keyframes settling { from, to { visibility: visible; } }`;

/** Texts with more characters than these are set smaller, because a copier's panel may be unable to scroll. */
const maxLarge = { heading: 32, title: 36, key: 26, detail: 42, sentences: 180 } as const;
const maxProgressCells = 20;

const text = (plain: string): string => escapeHtml(sanitizeText(plain));
const sizeOf = (plain: string, kind: keyof typeof maxLarge): string =>
  plain.length > maxLarge[kind] ? "long" : "";
const table = (kind: string, rows: readonly string[]): string =>
  rows.length === 0
    ? ""
    : `<table class="${kind}">${rows.map((cells) => `<tr>${cells}</tr>`).join("\n")}</table>`;

export function writePanelHtml(page: PanelPage, frame: PageFrame): string {
  const { language, reload, form } = frame;
  const { title = "Quoin", documents } = page;
  const body = documents
    ? `<td class="list">${documents.map((row) => writeDocument(row, frame)).join("\n")}</td>`
    : writeBody(page, frame);
  const top = [
    `<td><div class="${sizeOf(title, "title") || "line"}">${text(title)}</div></td>`,
    `<td width="208" align="right">${writeItem(page.corner, frame)}</td>`,
  ];
  const foot = [
    `<td width="184">${writeItem(page.left, frame)}</td>`,
    `<td class="between" align="right">${writeItem(page.middle, frame)}</td>`,
    `<td width="320" align="right">${writeItem(page.right, frame)}</td>`,
  ];
  // Each part is a form of its own, so that Enter in a field presses the key beside it.
  const parts = [table("top", [top.join("")]), table("middle", [body]), table("foot", [foot.join("")])];
  return `<!DOCTYPE html>
<html lang="${text(language)}"><head>
<meta http-equiv="Content-Type" content="text/html; charset=utf-8" />
<meta name="viewport" content="width=800" />
${reload ? `<meta http-equiv="refresh" content="${reload.seconds}; url=${text(reload.address)}" />` : ""}
<title>Quoin</title><style type="text/css">${style}</style></head><body>
${parts.map((part) => (form ? writeForm(part, form) : part)).join("\n")}
${frame.isSettling ? '<div class="settling"></div>' : ""}</body></html>`;
}

const writeForm = (content: string, { address, token }: NonNullable<PageFrame["form"]>): string =>
  `<form method="post" action="${text(address)}" autocomplete="off"><input type="hidden" name="token" value="${text(token)}" />${content}</form>`;

function writeItem(item: Optional<PanelKey | string>, { form }: PageFrame): string {
  if (typeof item === "string") return `<p>${item.split("\n").map(text).join("<br />")}</p>`;
  if (!item || !form) return "";
  const kind = `${item.terms === undefined ? "" : "prints"} ${sizeOf(item.label, "key")}`.trim();
  return `<input type="submit" name="${text(form.nameOf(item))}" value="${text(item.label)}" class="${kind}" />`;
}

function writeDocument({ title, detail, price, key }: DocumentRow, frame: PageFrame): string {
  const cells = [
    `<td><div class="line">${text(title)}</div><p class="${sizeOf(detail, "detail")}">${text(detail)}</p></td>`,
    price ? `<td width="110" align="right"><b>${text(price)}</b></td>` : "",
    key ? `<td width="${title ? 144 : 320}">${writeItem(key, frame)}</td>` : "",
  ];
  return table("document", [cells.join("")]);
}

function writeBody(page: PanelPage, frame: PageFrame): string {
  const { success, heading = "", entry, choices = [], progress } = page;
  const sentences = (page.sentences ?? []).flatMap((sentence) => sentence || []);
  const cells = choices.map((key) => `<td>${writeItem(key, frame)}</td>`);
  const pairs = cells.flatMap((cell, i) => (i % 2 === 0 ? cell + (cells[i + 1] ?? "<td></td>") : []));
  const isDense = pairs.length + (entry ? 1 : 0) > 1 || sizeOf(heading + sentences.join(""), "sentences");
  const fields = entry ? entry.fields.map((field) => writeField(field, entry.fields.length > 1)) : [];
  const parts = [
    success && `<p class="good">${text(success)}</p>`,
    heading && `<h1 class="${sizeOf(heading, "heading")}">${text(heading)}</h1>`,
    ...sentences.map((sentence) => `<p>${text(sentence)}</p>`),
    entry && table("entry", [`${fields.join("")}<td width="180">${writeItem(entry.key, frame)}</td>`]),
    table("keys", pairs),
    progress && writeProgress(progress.done, progress.of),
  ];
  return `<td class="body${isDense ? " dense" : ""}${page.isQuestion ? " question" : ""}">${parts.filter(Boolean).join("\n")}</td>`;
}

function writeField({ name, label, isHidden }: Field, showsLabel: boolean): string {
  const input = `<input type="${isHidden ? "password" : "text"}" name="${name}" title="${text(label)}" class="field" maxlength="${maxTypedLength}" autocomplete="off" autocapitalize="off" />`;
  return `<td>${showsLabel ? `<label>${text(label)}${input}</label>` : input}</td>`;
}

function writeProgress(done: number, of: number): string {
  const length = Math.min(of, maxProgressCells);
  const cells = Array.from({ length }, (_, i) =>
    (i + 1) * of <= done * length ? '<td class="done"></td>' : "<td></td>",
  );
  return table("progress", [cells.join("")]);
}
