/** Loads the data that the panels page and the schedule page share. */
import type { ReactNode } from 'react'
import type { z } from 'zod'
import { getPanels, type Panels } from '#contract/appraisal/panels'
import { useOperation } from '../../../../shared/query.ts'
import { type Chosen, WithAssessment } from '../Chosen.tsx'
import { QueryBoundary } from '../../../ui/QueryBoundary.tsx'
import './panels.css'

export type Held = z.output<typeof Panels>
export type Unit = Held['units'][number]
export type Props = Chosen & { held: Held }

/** The page polls because other users reply while it is open. */
const followMilliseconds = 10_000

type Drawn = { children: (props: Props) => ReactNode }

export const WithPanels = ({ children }: Drawn) => <WithAssessment>{(chosen) => <Read {...chosen}>{children}</Read>}</WithAssessment>

function Read({ children, ...chosen }: Chosen & Drawn) {
  const request = useOperation(getPanels, { params: chosen.params }, { refetchInterval: followMilliseconds })
  return <QueryBoundary asked={request}>{(held) => <div className="panels-held">{children({ ...chosen, held })}</div>}</QueryBoundary>
}
