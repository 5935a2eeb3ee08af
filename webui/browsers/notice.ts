// What a page's HTML says to a browser that cannot run it, and the script that takes it away in all others.
import { allLanguages, type Language, languages } from "../../daemon/words/languages.ts";
import { say } from "../../daemon/words/say.ts";
import { consoleVersions, type LowestVersions, lowestVersionsOf, nameBrowsers } from "./lowest-versions.ts";

/** The notice has every language of the app, since no script can choose one. It needs no style sheet. */
export function writeNotice(app: string, gateAddress: string): string {
  const browsers = nameBrowsers(lowestVersionsOf(app));
  const writeParagraph = (language: Language): string => {
    const link = `<a href="/panel" style="display:block;padding:12px 0;font-weight:bold;color:inherit">${say(language, "old-browser.panel")}</a>`;
    return `<p lang="${language}">${say(language, "old-browser.notice", { browsers })} ${app === "kiosk" ? link : ""}</p>`;
  };
  return [
    '<div id="old-browser" style="max-width:36em;margin:auto;padding:8px 24px;font:20px/1.4 sans-serif;color:black;background:white">',
    // The parser waits here, so a browser that can run the page never paints the notice.
    `<script src="${gateAddress}"></script>`,
    ...(app === "admin" ? languages : allLanguages).map(writeParagraph),
    "</div>",
  ].join("");
}

const writeTest = ({ probes }: LowestVersions): string => Object.values(probes).join("&&");

/** Lets the address that links a touch screen also link the terminal without scripts. */
const passTokenOn = `if(location.hash)window.onload=function(){
  for(var i=0;i<document.links.length;i++)document.links[i].href+="?link="+encodeURIComponent(location.hash.slice(1))
};`;

/**
 * The gate is the first script to run. Every browser must parse it, so it does not pass through the bundler.
 * Only `document.write` can add a script that runs before the page's modules. A browser that is too old
 * loses the app's root element, so that a half-working app cannot replace the notice.
 */
export function writeGate(app: string, polyfillsAddress: string | undefined): string {
  const loadPolyfills = `if(!(${writeTest(consoleVersions)}))document.write('<script src="${polyfillsAddress}"></script>')`;
  return `(function(notice){
    if(!(${writeTest(lowestVersionsOf(app))})){
      ${app === "kiosk" ? passTokenOn : ""}
      return notice.parentNode.removeAttribute("id")
    }
    notice.hidden=true;
    addEventListener("DOMContentLoaded",function(){notice.remove()});
    ${polyfillsAddress === undefined ? "" : loadPolyfills}
  })(document.getElementById("old-browser"))`.replaceAll(/\n */g, "");
}
