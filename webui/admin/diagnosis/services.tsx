// The tab "Services": a card for each service that is on, and a line for each that is off.
import { Anchor, Text } from "@mantine/core";
import { IconLayoutNavbar, IconPlayerPlay, IconPrinter } from "@tabler/icons-react";
import { useQuery } from "@tanstack/react-query";
import { Redirect, useSearchParams } from "wouter";
import type { ServiceName, ServiceView } from "#features/diagnosis/routes/services.ts";
import { useAction, useApiAction } from "#shared/actions.ts";
import { callApi } from "#shared/api.ts";
import { ActionButton } from "#shared/buttons.tsx";
import { establishmentQuery } from "#shared/establishment-query.ts";
import { useWords } from "#shared/languages/words.tsx";
import { PendingPage, ProblemNotice } from "#shared/layout/states.tsx";
import { PageLink } from "#shared/links.tsx";
import { useApi } from "#shared/queries.ts";
import { optionalTabs, type TabTopic } from "#words/place-kinds.ts";
import { PageHead } from "../parts/frame/page-head.tsx";
import { moneyTopics, topicUrls } from "../parts/frame/tab-topics.ts";
import { useIsElsewhere } from "../parts/main-box.tsx";
import { settingsQuery, slowPollMs } from "../parts/queries.ts";
import { RestartOffer } from "../parts/settings/restart.tsx";
import classes from "../parts/task-card.module.css";
import { QuietLine, TaskCard, TaskLink } from "../parts/task-card.tsx";
import { settingGroupUrl, settingUrl } from "../parts/urls.ts";
import { ServiceCard, servicePlaces, testActs } from "./service-card.tsx";

/**
 * Shows the services. A URL with `?q=` is a search for a setting, and is redirected to that setting or its
 * matches.
 */
export function ServicesPage() {
  const filter = useSearchParams()[0].get("q");
  return filter === null ? <Services /> : <Redirect to={settingUrl(filter)} replace />;
}

const testService = (name: ServiceName) => callApi("POST /api/v1/services/{name}/test", { params: { name } });

function Services() {
  const { say, charges } = useWords();
  const { data, error, refetch } = useApi("GET /api/v1/services", { refetchInterval: slowPollMs });
  const { data: settings } = useQuery(settingsQuery);
  const on = data?.services.filter(({ state }) => state !== "off") ?? [];
  const isElsewhere = useIsElsewhere();
  const testable = on.filter(({ name, canTest }) => canTest && !isElsewhere(testActs[name]));
  const testAll = useAction(() =>
    Promise.all(testable.map(({ name }) => testService(name).finally(() => void refetch()))),
  );
  const n = on.filter(({ state }) => state !== "ready").length;
  const count = say("service.count", { n: on.length });
  return (
    <>
      <PageHead
        title={say("admin.page.settings")}
        {...(data && { beside: n === 0 ? count : say("service.count.troubled", { on: count, n }) })}
      >
        {testable.length > 0 && (
          <ActionButton action={testAll} leftSection={<IconPlayerPlay aria-hidden />}>
            {say("service.test-all")}
          </ActionButton>
        )}
      </PageHead>
      {settings?.waits && <RestartOffer />}
      <ProblemNotice error={testAll.error} />
      {!data && <PendingPage error={error} height={500} />}
      <div className={classes.cards}>
        {on.map((service) => (
          <ServiceCard key={service.name} service={service} test={() => testService(service.name)} />
        ))}
        {data && (
          <TaskCard
            Icon={IconPrinter}
            title={say("settings.group.printing")}
            what={say("settings.printing.what")}
          >
            <TaskLink at={settingGroupUrl("printing")} label={say("service.change")} />
          </TaskCard>
        )}
      </div>
      <ul className={classes.off}>
        {data?.services
          .filter(
            ({ name, state }) => state === "off" && (charges || (name !== "payment" && name !== "vouchers")),
          )
          .map((service) => (
            <OffLine key={service.name} service={service} />
          ))}
        <HiddenTabs />
      </ul>
    </>
  );
}

function OffLine({ service: { name, lacks } }: { readonly service: ServiceView }) {
  const { say } = useWords();
  const { Icon, at, turnOnAt = at } = servicePlaces[name];
  const off = name === "vouchers" ? "no-vouchers" : "off";
  return (
    <QuietLine Icon={Icon} title={say(`service.${name}`)} what={lacks ?? say(`service.${name}.what`)}>
      <Text size="sm">{say(`service.state.${lacks ? "incomplete" : off}`)}</Text>
      <TaskLink at={turnOnAt} label={say("service.turn-on")} />
    </QuietLine>
  );
}

/** These tabs come with a service, which has a line of its own. */
const tabsOfServices: readonly TabTopic[] = ["print-room", "vouchers"];

/** A line for each tab that this kind of place does without, and for each that was switched on by hand. */
function HiddenTabs() {
  const { say, charges } = useWords();
  const hidden = useApi("GET /api/v1/unused-services").data?.hiddenTabs ?? [];
  const { tabs: added = [], version = 0 } = useQuery(establishmentQuery).data ?? {};
  const toggle = useApiAction(
    "PUT /api/v1/establishment",
    (topic: TabTopic) => ({
      body: {
        tabs: added.includes(topic) ? added.filter((each) => each !== topic) : [...added, topic],
        version,
      },
    }),
    { refetch: "awaited" },
  );
  return optionalTabs
    .filter((topic) => charges || !moneyTopics.includes(topic))
    .filter((topic) => added.includes(topic) || (hidden.includes(topic) && !tabsOfServices.includes(topic)))
    .map((topic) => (
      <QuietLine
        key={topic}
        Icon={IconLayoutNavbar}
        title={
          <PageLink href={topicUrls[topic]} id={`tab-${topic}`} inherit c="inherit">
            {say(`place.tab.${topic}`)}
          </PageLink>
        }
      >
        {toggle.variables === topic && <ProblemNotice error={toggle.error} />}
        <Anchor
          component="button"
          size="sm"
          fw={500}
          aria-describedby={`tab-${topic}`}
          disabled={toggle.isPending}
          onClick={() => toggle.mutate(topic)}
        >
          {say(added.includes(topic) ? "place.tabs.hide" : "place.tabs.show")}
        </Anchor>
      </QuietLine>
    ));
}
