// Banner over every page while its box is cut off from the others: what still works.
import { IconPlugConnectedX } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { ask } from "./api.ts";
import classes from "./cut-off-notice.module.css";
import { useWords } from "./words.tsx";

export function CutOffNotice() {
  const { say, moment } = useWords();
  const { data } = useQuery({ queryKey: ["outage"], queryFn: () => ask("GET /api/v1/outage") });
  if (data?.since === undefined) return null;
  return (
    <p role="status" className={classes.notice}>
      <IconPlugConnectedX aria-hidden size={20} />
      <span>{say("page.cut-off", { since: moment(data.since) })}</span>
    </p>
  );
}
