// Tests detecting the encoding of plain text: Unicode, Windows, DOS, old Mac and East Asian encodings, and
// damaged text.
import assert from "node:assert/strict";
import { test } from "node:test";
import { decodeText } from "#printing/documents/convert/text/text-encoding.ts";

/** Encodes text by searching the decoder's byte sequences, because Node can only decode these encodings. */
function encodeText(text: string, encoding: string): Buffer {
  const decoder = new TextDecoder(encoding);
  const bytes = new Map<string, number[]>();
  for (let first = 0xff; first >= 0; first--) {
    const letter = decoder.decode(Uint8Array.of(first));
    if (letter !== "\ufffd" && letter !== "") bytes.set(letter, [first]);
    else
      for (let second = 0xfe; second >= 0x40; second--)
        bytes.set(decoder.decode(Uint8Array.of(first, second)), [first, second]);
  }
  return Buffer.from(
    Array.from(text).flatMap((letter) => bytes.get(letter) ?? assert.fail(`${letter} is not in ${encoding}`)),
  );
}

test("Unicode text is detected with or without a byte order mark", async () => {
  for (const text of ["Élève : 5 €\n", "ستكون المدرسة مغلقة غدا\n", "Hello\n"]) {
    assert.equal(await decodeText(Buffer.from(text)), text);
    assert.equal(await decodeText(Buffer.from(`\ufeff${text}`)), text);
    for (const marked of [text, `\ufeff${text}`]) {
      assert.equal(await decodeText(Buffer.from(marked, "utf16le")), text);
      assert.equal(await decodeText(Buffer.from(marked, "utf16le").swap16()), text);
    }
  }
});

test("one stray byte does not corrupt the rest of a text file", async () => {
  const text = "Fermé à Noël, 3,50 € – merci\n";
  for (const letter of ["é", "ë", "€"]) {
    const [before = "", after = ""] = text.split(letter);
    const mixed = Buffer.concat([
      Buffer.from(before),
      encodeText(letter, "windows-1252"),
      Buffer.from(after),
    ]);
    assert.equal(await decodeText(mixed), text, letter);
  }
});

const saved: readonly (readonly [encoding: string, ...texts: string[]])[] = [
  [
    "windows-1252",
    "Déjà vu à l'été\n",
    "Prix : 5 €\n",
    "5 € ; 10 £ ; 20 °C\n",
    "Schöne Grüße aus München\n",
    "MARCHÉ\u00a0: très bientôt\n",
    "Zoé\nLéa\nNoël\n",
  ],
  ["macintosh", "La cantine est fermée à la rentrée\n"],
  ["windows-1250", "Szkoła będzie zamknięta w piątek\n", "Příští týden bude škola zavřená\n"],
  ["windows-1254", "Yarın okul kapalı olacak, teşekkür ederiz\n"],
  ["windows-1251", "Завтра в школе родительское собрание\n"],
  ["koi8-r", "Завтра в школе родительское собрание\n"],
  ["windows-1253", "Αύριο το σχολείο θα είναι κλειστό\n"],
  ["windows-1255", "מחר בית הספר יהיה סגור\n"],
  ["windows-1256", "ستكون المدرسة مغلقة غدا\n"],
  ["shift_jis", "明日は学校が休みです。\n"],
  ["gb18030", "明天学校放假，谢谢您的理解。\n"],
  ["big5", "明天學校放假，謝謝您的理解。\n"],
  ["euc-kr", "내일은 학교가 쉽니다.\n"],
];

test("legacy text encodings are detected by language, even after many ASCII lines", async () => {
  for (const [encoding, ...texts] of saved) {
    for (const text of texts) {
      const long = "one two three\n".repeat(10_000);
      assert.equal(await decodeText(encodeText(text, encoding)), text, encoding);
      assert.equal(
        await decodeText(Buffer.concat([Buffer.from(long), encodeText(text, encoding)])),
        long + text,
        encoding,
      );
    }
  }
});

test("text in DOS code pages is decoded", async () => {
  assert.equal(
    await decodeText(Buffer.from("Pur\x82e de pommes de terre \x85 3 F\n", "latin1")),
    "Purée de pommes de terre à 3 F\n",
  );
  assert.equal(
    await decodeText(Buffer.from("Szko\x88a b\xa9dzie zamkni\xa9ta w pi\xa5tek\n", "latin1")),
    "Szkoła będzie zamknięta w piątek\n",
  );
});
