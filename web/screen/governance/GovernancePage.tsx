import { useState } from 'react'
import { getGovernance } from '#contract/portal/overview'
import { useOperation } from '../../shared/query.ts'
import type { Post } from '../../shared/session.tsx'
import { Failed, Loading } from '../../shared/states.tsx'
import { BoardSwitcher } from '../BoardSwitcher.tsx'
import { ScreenFooter } from '../ScreenFooter.tsx'
import { ScreenHeader } from '../overview/ScreenHeader.tsx'
import { navigateToParent, buildBreadcrumbs } from '../overview/breadcrumbs.ts'
import { useKeyboardNavigation } from '../steer/useKeyboardNavigation.ts'
import { useScreenNavigate } from '../steer/ScreenLink.tsx'
import { type Figure, residentCasesLine, reportsLine } from './lines.ts'
import { FigureDetail } from './FigureDetail.tsx'
import { ChildAreas } from './ChildAreas.tsx'
import { Systems } from './Systems.tsx'

/**
 * Cases and reports are polled instead of streamed, because an event's timing could identify the sender. The few command centres poll
 * often, and the many lobby screens rarely.
 */
const refetchMilliseconds = { centre: 2000, lobby: 15_000 }

/** Governance dashboard (治理和服务): cases and resident reports for an area and each of its direct children. */
export function GovernancePage({ post, organisationId }: { post: Post; organisationId: string }) {
  const navigate = useScreenNavigate()
  const [chosen, choose] = useState(residentCasesLine)
  const [opened, setOpened] = useState<{ at: string; figure: Figure; from: Element | null } | null>(null)
  // The detail panel is shown only for the organisation where it was opened.
  const open = opened?.at === organisationId ? opened.figure : null
  const isCentre = post.organisationKind === 'LOCAL_COMMITTEE' || post.organisationKind === 'GOVERNMENT'
  const query = useOperation(
    getGovernance,
    { params: { organisationId } },
    { refetchInterval: refetchMilliseconds[isCentre ? 'centre' : 'lobby'] },
  )
  const governance = query.data
  const line = chosen === reportsLine && governance?.reports === null ? residentCasesLine : chosen
  const trail = buildBreadcrumbs(post, organisationId, governance)
  const close = () => {
    if (opened?.from instanceof HTMLElement) opened.from.focus()
    setOpened(null)
  }
  useKeyboardNavigation(() => (open === null ? navigateToParent(trail, navigate) : close()))

  return (
    <div className="board">
      <ScreenHeader
        trail={trail}
        freshness={governance ? { at: query.dataUpdatedAt, lagMilliseconds: governance.asOf.lagMilliseconds, broken: query.isError } : null}
      >
        <BoardSwitcher post={post} organisationId={organisationId} shown="governance" />
      </ScreenHeader>
      {governance === undefined ? (
        <main className="notice">{query.error ? <Failed problem={query.error} retry={() => void query.refetch()} /> : <Loading />}</main>
      ) : (
        <main className="board-main governance">
          <div className="stage">
            {open === null ? (
              <ChildAreas governance={governance} line={line} />
            ) : (
              <FigureDetail key={`${open.line} ${open.measure}`} governance={governance} figure={open} post={post} onClose={close} />
            )}
          </div>
          <Systems
            governance={governance}
            line={line}
            open={open}
            onLine={(to) => {
              choose(to)
              setOpened(null)
            }}
            onOpen={(figure) => setOpened({ at: organisationId, figure, from: document.activeElement })}
          />
        </main>
      )}
      <ScreenFooter />
    </div>
  )
}
