import type { ReactNode } from 'react'
import type { ClassDetail } from '#contract/education/classes'

/** The props of each tab of the class page. */
export interface ClassTabProps {
  params: { organisationId: string; classId: string }
  detail: ClassDetail
  /** The class's title and tabs. */
  heading: ReactNode
}
