// Tests the XML parser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { childNamed, readXml } from "#runtime/formats/xml.ts";

test("XML names may be non-ASCII, and namespace prefixes are dropped", () => {
  const root = readXml(
    '\ufeff<?xml version="1.0"?>\n<cas:élève xmlns:cas="urn:x" cas:année="6&#232;me"><cas:prénom>Zoé</cas:prénom><学校/></cas:élève>\n',
  );
  assert.equal(root?.name, "élève");
  assert.equal(root.attributes["année"], "6ème");
  assert.deepEqual(
    root.children.map(({ name, text }) => [name, text]),
    [
      ["prénom", "Zoé"],
      ["学校", ""],
    ],
  );
});

test("XML text is joined across comments and CDATA, decoded once, and never turned into a number", () => {
  const root = readXml(
    "<a><user>admin<!-- -->.guest<![CDATA[ <&amp;> ]]>&amp;lt;&#x1F600;</user><id>007</id></a>",
  );
  assert.ok(root);
  assert.equal(childNamed(root, "user")?.text, "admin.guest <&amp;> &lt;😀");
  assert.equal(childNamed(root, "id")?.text, "007");
});

test("XML that is malformed, has a DOCTYPE or is too deep is refused", () => {
  const deep = `${"<a>".repeat(200)}${"</a>".repeat(200)}`;
  const typed = '<!DOCTYPE a [<!ENTITY x "y">]><a>&x;</a>';
  for (const text of [
    "",
    "text",
    "<a>",
    "<a></b>",
    "<a/><b/>",
    "<a>&nbsp;</a>",
    "<a>&constructor;</a>",
    "<a>R & D</a>",
    typed,
    deep,
  ]) {
    assert.equal(readXml(text), undefined, text);
  }
  assert.equal(readXml(typed, { lenient: true }), undefined);
});

test("a device's sloppy XML is accepted in lenient mode", () => {
  assert.equal(
    readXml("<a><model>R & D&nbsp;1</model></a>\0\0", { lenient: true })?.children[0]?.text,
    "R & D&nbsp;1",
  );
});

test("too many XML nodes or attributes and overlong tags are refused, even in lenient mode", () => {
  const attributes = (n: number): string => Array.from({ length: n }, (_, i) => ` a${i}="<>"`).join("");
  assert.ok(readXml(`<a${attributes(100)}><!-- <b> --><![CDATA[<c>]]></a>`, { lenient: true }));
  for (const text of [
    `<a${attributes(101)}/>`,
    `<a>${"<b/>".repeat(100_000)}</a>`,
    `<a${" ".repeat(300)}/>`,
    `<a b="${"c".repeat(20_000)}"/>`,
  ])
    assert.equal(readXml(text, { lenient: true }), undefined, text.slice(0, 20));
});
