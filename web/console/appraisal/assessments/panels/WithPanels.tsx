/** Loads the data that the panels page and the schedule page share. */
import type { ReactNode } from 'react'
import type { z } from 'zod'
import { getPanels, type Panels } from '#contract/appraisal/panels'
import { useOperation } from '../../../../shared/query.ts'
import { type SelectedAssessment, WithAssessment } from '../WithAssessment.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import './panels.css'

export type PanelsData = z.output<typeof Panels>
export type PanelUnit = PanelsData['units'][number]
export type PanelsProps = SelectedAssessment & { held: PanelsData }

/** The page polls because other users reply while it is open. */
const pollMilliseconds = 10_000

type RenderProps = { children: (props: PanelsProps) => ReactNode }

export const WithPanels = ({ children }: RenderProps) => (
  <WithAssessment>{(chosen) => <PanelsLoader {...chosen}>{children}</PanelsLoader>}</WithAssessment>
)

function PanelsLoader({ children, ...chosen }: SelectedAssessment & RenderProps) {
  const request = useOperation(getPanels, { params: chosen.params }, { refetchInterval: pollMilliseconds })
  return <QueryBoundary request={request}>{(held) => <div className="panels-held">{children({ ...chosen, held })}</div>}</QueryBoundary>
}
