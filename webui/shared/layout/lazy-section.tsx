// Lazily loads a section of a portal or console page when it is first shown.
import { Skeleton } from "@mantine/core";
import type { ComponentType } from "react";
import { lazyComponent } from "./lazy-component.tsx";
import { UnreachableNotice } from "./states.tsx";

/**
 * Loads a section when it is first shown. `height` is the placeholder's height, close to the section's, so
 * that the layout does not jump.
 */
export const lazySection = <Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  height = 320,
): ComponentType<Props> =>
  lazyComponent(load, {
    coming: <Skeleton h={height} />,
    lost: (again) => <UnreachableNotice again={again} />,
  });
