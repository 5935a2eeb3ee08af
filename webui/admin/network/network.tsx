// Network and time page. It uses the same panel as the setup wizard.
import { useWords } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";
import classes from "./network.module.css";
import { NetworkPanel } from "./network-panel.tsx";

export function NetworkPage() {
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
