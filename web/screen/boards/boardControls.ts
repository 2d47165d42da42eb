import type { ActionTarget } from '#contract/command/alarms'
import type { BoardKey } from '#contract/command/boards'
import type { DashboardPeriod } from '#contract/data/periods'

/** What a signed-in operator can do on a board. A wall has none of it. */
export interface BoardControls {
  /** Returns the address of a board; by default the shown board, area and period. */
  pathTo(to: { board?: BoardKey; area?: string; period?: DashboardPeriod }): string
  openArea: (code: string) => void
  act(target: ActionTarget): void
}
