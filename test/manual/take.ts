// `npm run manual`: regenerates the manual's two contents pages, and retakes the screenshots of pages
// whose text has changed. With `-- --all`, retakes all of them.
import { mkdir, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { needs } from "#test/setup/tools.ts";
import { picturesFolderOf, readManual } from "#webui/help/book.ts";
import { languages } from "#words/index.ts";
import { contentsFileOf, formatContents } from "./contents.ts";
import { shots } from "./shots.ts";
import { visitShots } from "./walk.ts";

const missing = needs("chromium-headless-shell");
if (missing !== false) throw new Error(`The pictures are taken in a browser: ${missing}`);
const { values } = parseArgs({ options: { all: { type: "boolean", default: false } } });
const cleanups: (() => unknown)[] = [];
let taken = 0;
for (const language of languages) {
  await mkdir(picturesFolderOf(language), { recursive: true });
  for (const file of await readdir(picturesFolderOf(language)))
    if (!shots.some(({ name }) => file === `${name}.webp` || file === `${name}.txt`))
      await rm(join(picturesFolderOf(language), file));
}
for (const language of languages)
  await writeFile(contentsFileOf(language), formatContents(await readManual(language)));
try {
  const wrong = await visitShots(
    { after: (end) => void cleanups.push(end as () => unknown) },
    shots,
    async ({ shot, language, settled, read, picture }) => {
      const [file, textFile] = ["webp", "txt"].map((kind) =>
        join(picturesFolderOf(language), `${shot.name}.${kind}`),
      ) as [string, string];
      await settled();
      const now = await read();
      if (!values.all && (await readFile(textFile, "utf8").catch(() => "")) === now) return;
      const image = await picture();
      await writeFile(file, image);
      await writeFile(textFile, now);
      taken += 1;
      console.log(`${language}/${shot.name} (${Math.round(image.length / 1024)} KB)`);
    },
  );
  for (const sentence of wrong) console.error(sentence);
  process.exitCode = wrong.length > 0 ? 1 : 0;
} finally {
  for (const end of cleanups.reverse()) await end();
}
console.log(
  `${taken} pictures taken; ${shots.length * languages.length - taken} are as their pages still are`,
);
