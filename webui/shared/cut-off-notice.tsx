// Banner shown on every page while the box is cut off or shut out from its cluster. It says what still works.
import { IconPlugConnectedX } from "@tabler/icons-react";
import classes from "./cut-off-notice.module.css";
import { useWords } from "./languages/words.tsx";
import { useApi } from "./queries.ts";

export function CutOffNotice() {
  const { say, moment } = useWords();
  const { data } = useApi("GET /api/v1/outage");
  const { since, shutOut } = data ?? {};
  const sentence = shutOut
    ? say("page.shut-out", { why: say(`page.shut-out.${shutOut}`) })
    : since !== undefined && say("page.cut-off", { since: moment(since) });
  if (!sentence) return null;
  return (
    <p role="status" className={classes.notice}>
      <IconPlugConnectedX aria-hidden size={20} />
      <span>{sentence}</span>
    </p>
  );
}
