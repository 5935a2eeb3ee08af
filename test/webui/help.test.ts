// Tests the manual: both languages have the same structure, every help link has a target, every picture
// exists and is small, and there is no executable content.
import assert from "node:assert/strict";
import { globSync } from "node:fs";
import { readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { test } from "node:test";
import { settings } from "#config/index.ts";
import manifest from "#package.json" with { type: "json" };
import { contentsFileOf, formatContents } from "#test/manual/contents.ts";
import { findUnknownLabels } from "#test/manual/labels.ts";
import { listPictureFiles, pictureFilesOf } from "#test/manual/picture-files.ts";
import { shots } from "#test/manual/shots.ts";
import { readManual } from "#webui/help/book.ts";
import { chapterPaths, chapters } from "#webui/help/chapters.ts";
import { findBestHeadings, toSearchWords } from "#webui/help/find.ts";
import { generateReferences } from "#webui/help/reference/index.ts";
import { renderChapter } from "#webui/help/render.ts";
import { typeset } from "#webui/help/typography.ts";
import { kioskHelp } from "#webui/kiosk/help/screen-help.ts";
import { helpByTab, trustHelp } from "#webui/portal/help.ts";
import { languages } from "#words/index.ts";
import { loadConsolePages } from "./console-pages.ts";
import { loadPlainModule } from "./plain-modules.ts";

const help = join(import.meta.dirname, "../../webui/help");
const fr = await readManual("fr", generateReferences("fr"));
const en = await readManual("en", generateReferences("en"));
const { pages, records, findHelp } = await loadConsolePages();
/** Size limit for the pictures, which every clone and appliance image has to carry. */
const maxPictureBytes = 4_000_000;

test("the manual has the same chapters, headings, pictures and links in both languages", async () => {
  for (const id of chapters) {
    const a = fr.chapters.get(id)!;
    const b = en.chapters.get(id)!;
    const shape = ({ headings }: typeof a) => headings.map((heading) => [heading.level, heading.id]);
    assert.deepEqual(shape(a), shape(b), id);
    assert.deepEqual(a.pictures, b.pictures, id);
    assert.deepEqual(a.links.toSorted(), b.links.toSorted(), id);
    assert.ok(Math.min(a.html.length, b.html.length) > 500, `${id} has nothing to say`);
  }
  for (const language of languages)
    assert.deepEqual(
      globSync("**/*.md", { cwd: join(help, language) }).toSorted(),
      ["README.md", ...chapters.map((id) => chapterPaths[id])].toSorted(),
    );
});

test("every page's help link and every link in the manual has an existing target", async () => {
  const { helpByStep } = await loadPlainModule<{ helpByStep: string[] }>("admin/first-run/help.ts");
  const places = new Set(
    [...fr.chapters.values()].flatMap(({ id, headings }) => [
      id as string,
      ...headings.map((heading) => `${id}#${heading.id}`),
    ]),
  );
  const linked = [
    ...[...pages, ...records].map((page) => page.help),
    "roles#administrators",
    "first-run",
    ...helpByStep,
    ...Object.values(helpByTab),
    trustHelp,
    "portal#sign-in",
    ...Object.values(kioskHelp).map(({ place }) => place),
    ...[...fr.chapters.values()].flatMap(({ links }) => links),
  ];
  assert.deepEqual(
    linked.filter((place) => !places.has(place)),
    [],
  );
});

test("the console's help link picks the manual section by URL, for a list page, a detail page and an unknown URL", () => {
  assert.equal(findHelp("/admin/accounts"), "people");
  assert.equal(findHelp("/admin/accounts/amelie"), "people#record");
  assert.equal(findHelp("/admin/groups/teachers"), "people#units");
  assert.equal(findHelp("/admin/jobs/ended"), "jobs#ended");
  assert.equal(findHelp("/admin/jobs/unknown"), "jobs#now");
  assert.equal(findHelp("/admin/unknown"), "console");
});

test("every picture in the manual is used, small, and exists in both languages with its text", async () => {
  const shown = [...fr.chapters.values()].flatMap(({ pictures }) => pictures).toSorted();
  assert.deepEqual(
    [...new Set(shown)],
    shots.map(({ name }) => name).toSorted(),
    "pictures shown, pictures taken",
  );
  let bytes = 0;
  for (const book of [fr, en]) {
    const files = listPictureFiles(book.language);
    assert.deepEqual(
      files.toSorted(),
      shots.flatMap(({ name }) => Object.values(pictureFilesOf(book, name))).toSorted(),
      "npm run manual",
    );
    for (const file of files) bytes += (await stat(file)).size;
  }
  assert.ok(bytes <= maxPictureBytes, `${bytes} bytes of pictures`);
  for (const book of [fr, en])
    for (const { url, width, height } of book.pictures) {
      assert.match(url, /^\/help\/pictures\/(fr|en)\/[\w-]+\.[0-9a-f]{10}\.webp$/);
      assert.ok(
        width >= 300 && width <= 1400 && height >= 100 && height <= 1600,
        `${url} ${width}×${height}`,
      );
    }
});

test("the built manual lists the commands with their options, and every setting", () => {
  for (const book of [fr, en]) {
    assert.match(book.chapters.get("commands")!.html, /<code>quoin user add .*\n<ul>\n<li><code>--/);
    assert.match(book.chapters.get("commands")!.html, /<code>quoin doctor<\/code>/);
    const { html } = book.chapters.get("settings")!;
    for (const { name } of settings) assert.ok(html.includes(`<code>${name}</code>`), name);
  }
});

test("the built manual has the changelog, which begins with this version and has as many steps in French", () => {
  const [french, english] = [fr, en].map((book) => book.chapters.get("changelog")!);
  assert.equal(english?.headings[1]?.text, manifest.version);
  assert.match(english?.html ?? "", /href="directories#again">gives it back/);
  assert.equal(french?.html.split("<tr>").length, english?.html.split("<tr>").length);
});

test("every interface label that the manual quotes exists among the product's texts", () => {
  for (const book of [fr, en]) {
    const labels = [...book.chapters.values()].flatMap((chapter) => chapter.labels);
    assert.deepEqual(findUnknownLabels(book.language, labels), []);
  }
  const planted = "# A\n**Add a printer**, **Add a plotter**, __mere emphasis__";
  const { labels } = renderChapter("print", "en", planted, () => undefined);
  assert.deepEqual(findUnknownLabels("en", labels), ["Add a plotter"]);
});

test("the manual's tables of contents for reading in a git web viewer list every chapter", async () => {
  for (const book of [fr, en])
    assert.equal(
      await readFile(contentsFileOf(book.language), "utf8"),
      formatContents(book),
      "npm run manual",
    );
});

test("a chapter of the manual cannot carry HTML or scripts, and a bad link, picture or heading stops the build", () => {
  const render = (text: string) =>
    renderChapter("print", "en", text, () => ({ url: "/x.webp", width: 1, height: 1 })).html;
  assert.doesNotMatch(render("# A\n<script>alert(1)</script>\n\n<img src=x onerror=y>"), /<script|<img/);
  assert.doesNotMatch(render("# A\n[x](javascript:alert(1)) [y](data:text/html,z)"), /href/);
  assert.match(render('# A\n![a "quoted" <b>](pictures/x.webp)'), /alt="a &quot;quoted&quot; &lt;b&gt;"/);
  assert.match(render("# A\n[B](../setup/printers.md#add)"), /href="printers#add"/);
  assert.match(render("# A\n[B](portal.md)"), /href="portal"/);
  assert.throws(() => render("# A\n[B](printers.md#add)"), /names no chapter's file/);
  assert.throws(() => render("# A\n[B](printers#add)"), /names no chapter's file/);
  assert.throws(
    () => render("# A\n![B](../../fr/users/pictures/x.webp)"),
    /not in the folder of this chapter's pictures/,
  );
  assert.throws(() => render("# A\n## B"), /has no anchor/);
  assert.throws(() => render('# A\n## B <a id="b"></a>\n## C <a id="b"></a>'), /two headings are called b/);
  assert.throws(() => render("# A\n![](pictures/x.webp)"), /no words for whoever cannot see it/);
  assert.throws(() => render("A"), /begin with its title/);
});

test("French manual pages get French spacing and quotes, except in code", () => {
  assert.equal(typeset("fr", "l'aide : « oui » ; 5 %"), "l’aide\u00a0: «\u00a0oui\u00a0»\u202f; 5\u00a0%");
  assert.equal(typeset("en", "it's : so"), "it’s : so");
  const { html } = renderChapter("print", "fr", "# A\n`d'ici : là`", () => undefined);
  assert.match(html, /<code>d'ici : là<\/code>/);
});

test("the manual's search ranks headings first, ignores accents and covers every chapter", () => {
  const entries = [...fr.chapters.values()].flatMap(({ id, title, headings }) =>
    headings.map((heading) => ({
      at: `${id}#${heading.id}`,
      chapter: title,
      heading: heading.text,
      words: heading.words,
    })),
  );
  const find = (text: string) =>
    findBestHeadings(entries, toSearchWords(text).split(" ").filter(Boolean)).map(({ at }) => at);
  assert.equal(find("etalonner")[0], "printers#calibrate");
  assert.ok(find("carte perdue").includes("what-to-do#lost-card"));
  assert.deepEqual(find("zzzz"), []);
  assert.deepEqual(findBestHeadings(entries, []), []);
});
