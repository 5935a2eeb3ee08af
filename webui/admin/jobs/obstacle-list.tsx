// Lists all that keeps a person from printing, each with the act by which an operator mends it.
import { Button, Group, Stack, Text } from "@mantine/core";
import type { ObstacleView } from "#http/schemas/obstacles.ts";
import { useWords } from "#shared/languages/words.tsx";
import { LinkButton } from "#shared/links.tsx";
import { Allowed, type Permission } from "../parts/permissions.tsx";
import { accountUrl, jobUrl, printerUrl } from "../parts/urls.ts";

interface Concerned {
  readonly login: string;
  readonly printer?: string | undefined;
  /** The job in whose drawer questions are answered and approvals asked for. Absent in that drawer. */
  readonly job?: string | undefined;
}

interface Props extends Concerned {
  readonly obstacles: readonly ObstacleView[];
  /** A sentence that stands above the list already. Only its act is shown. */
  readonly said?: string | undefined;
}

export const ObstacleList = ({ obstacles, said, ...concerned }: Props) => (
  <Stack gap="xs">
    {obstacles.map((obstacle) => (
      <Group key={obstacle.sentence} gap="xs">
        {obstacle.sentence !== said && <Text size="sm">{obstacle.sentence}</Text>}
        <ObstacleAct obstacle={obstacle} {...concerned} />
      </Group>
    ))}
  </Stack>
);

type Setting = Exclude<ObstacleView["remedy"], "credit" | "approval" | undefined>;

/** The page of each setting that can refuse a job, and the permission that it needs. */
const settings: Readonly<Record<Setting, readonly [Permission, (concerned: Concerned) => string]>> = {
  quota: ["local.change", ({ login }) => `${accountUrl(login)}?tab=limits`],
  suspension: ["people.change", ({ login }) => accountUrl(login)],
  budget: ["local.change", () => "/admin/budgets"],
  right: ["prices.change", () => "/admin/rights"],
  rule: ["prices.change", () => "/admin/rules"],
  hours: [
    "printers.change",
    ({ printer }) => (printer === undefined ? "/admin/printers" : printerUrl(printer)),
  ],
  queue: ["printers.change", () => "/admin/queues"],
};

export function ObstacleAct({
  obstacle: { code, remedy, isQuestion, missing = 0 },
  ...concerned
}: Concerned & { readonly obstacle: Partial<ObstacleView> }) {
  const { say, money } = useWords();
  const link = (permission: Permission, href: string, label: string) => (
    <Allowed to={permission}>
      <LinkButton variant="default" size="xs" href={href}>
        {label}
      </LinkButton>
    </Allowed>
  );
  if (concerned.job !== undefined && (isQuestion || code === "rule-approval-needed"))
    return link(
      "jobs.release",
      jobUrl(concerned.job),
      say(isQuestion ? "timeline.remedy.answer" : "print-approval.ask"),
    );
  if (remedy === undefined) return null;
  // Prints are approved in the portal, which is a separate app that the router does not know.
  if (remedy === "approval")
    return code === "rule-approval-awaited" ? (
      <Allowed to="local.change">
        <Button component="a" href="/" variant="default" size="xs">
          {say("timeline.remedy.approval")}
        </Button>
      </Allowed>
    ) : null;
  if (remedy !== "credit")
    return link(settings[remedy][0], settings[remedy][1](concerned), say(`timeline.remedy.${remedy}`));
  // Nobody can pay a fraction of a cent.
  const amount = Math.ceil(missing / 100) * 100;
  const urlOf = (act: string): string => `${accountUrl(concerned.login)}?edit=${act}&amount=${amount}`;
  return (
    <>
      {link("money.add", urlOf("top-up"), say("admin.credit.top-up.act", { amount: money(amount) }))}
      {link("money.correct", urlOf("grant"), say("admin.credit.grant.act", { amount: money(amount) }))}
    </>
  );
}
