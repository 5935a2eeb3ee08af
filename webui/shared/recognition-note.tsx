// Says what text recognition made of a scan, or why the scan stays as it came.
import type { ScanView } from "#features/scans/routes.ts";
import { useWords } from "./languages/words.tsx";
import { Hint } from "./layout/states.tsx";

export function RecognitionNote({ scan: { recognition, textLayer } }: { readonly scan: ScanView }) {
  const { say } = useWords();
  if (recognition === undefined) return null;
  const sentences = [
    say(textLayer?.words === 0 ? "scan.text.none" : `scan.recognition.${recognition}`),
    textLayer?.pdfA && say("scan.text.pdf-a"),
    textLayer?.droppedPages && say("scan.text.dropped", { n: textLayer.droppedPages }),
    textLayer?.turnedPages && say("scan.text.turned", { n: textLayer.turnedPages }),
  ];
  return <Hint>{sentences.filter(Boolean).join(" ")}</Hint>;
}
