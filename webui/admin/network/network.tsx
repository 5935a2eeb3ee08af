// Network and time page. It uses the same panel as the setup wizard.
import { useWords } from "../../shared/words.tsx";
import { PageHead } from "../parts/page-head.tsx";
import classes from "./network.module.css";
import { NetworkPanel } from "./network-panel.tsx";
import { Button } from "@mantine/core";
import { Link } from "wouter";
import { settingGroupUrl } from "../parts/urls.ts";

export function NetworkPage() {
  const { say } = useWords();
  return (
    <>
      <PageHead title={say("admin.page.network")}>
        <Button component={Link} href="/admin/certificate" variant="default">
          {say("admin.page.certificate")}
        </Button>
        {(["network", "ports"] as const).map((group) => (
          <Button key={group} component={Link} href={settingGroupUrl(group)} variant="default">
            {say(`settings.group.${group}`)}
          </Button>
        ))}
      </PageHead>
      <div className={classes.column}>
        <NetworkPanel />
      </div>
    </>
  );
}
