// Page of the network and the time, with the same panel as the first run.
import { useWords } from "../../shared/words.tsx";
import { NetworkPanel } from "./network-panel.tsx";
import { PageHead } from "../parts/page-head.tsx";
import classes from "./network.module.css";

export function Network() {
  const { say } = useWords();
  return (
    <>
      <PageHead title={say("admin.page.network")} />
      <div className={classes.column}>
        <NetworkPanel />
      </div>
    </>
  );
}
