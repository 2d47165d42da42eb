import { useState } from 'react'
import { getGovernance } from '#contract/portal/overview'
import { useOperation } from '../../shared/query.ts'
import type { Post } from '../../shared/session.tsx'
import { Failed, Loading } from '../../shared/states.tsx'
import { Boards } from '../Boards.tsx'
import { Foot } from '../Foot.tsx'
import { Head } from '../overview/Head.tsx'
import { goUp, trailOf } from '../overview/trail.ts'
import { useSteering } from '../steer/useSteering.ts'
import { useGo } from '../steer/Way.tsx'
import { type Figure, ofAll, ofReports } from './lines.ts'
import { Opened } from './Opened.tsx'
import { Places } from './Places.tsx'
import { Systems } from './Systems.tsx'

/**
 * Cases and reports are polled instead of streamed, because an event's timing could identify the sender. The few command centres poll
 * often, and the many lobby screens rarely.
 */
const askAgainMilliseconds = { centre: 2000, lobby: 15_000 }

/** Governance dashboard (治理和服务): cases and resident reports for an area and each of its direct children. */
export function GovernancePage({ post, organisationId }: { post: Post; organisationId: string }) {
  const go = useGo()
  const [chosen, choose] = useState(ofAll)
  const [opened, setOpened] = useState<{ at: string; figure: Figure; from: Element | null } | null>(null)
  // The detail panel is shown only for the organisation where it was opened.
  const open = opened?.at === organisationId ? opened.figure : null
  const isCentre = post.organisationKind === 'LOCAL_COMMITTEE' || post.organisationKind === 'GOVERNMENT'
  const query = useOperation(
    getGovernance,
    { params: { organisationId } },
    { refetchInterval: askAgainMilliseconds[isCentre ? 'centre' : 'lobby'] },
  )
  const governance = query.data
  const line = chosen === ofReports && governance?.reports === null ? ofAll : chosen
  const trail = trailOf(post, organisationId, governance)
  const close = () => {
    if (opened?.from instanceof HTMLElement) opened.from.focus()
    setOpened(null)
  }
  useSteering(() => (open === null ? goUp(trail, go) : close()))

  return (
    <div className="board">
      <Head
        trail={trail}
        freshness={governance ? { at: query.dataUpdatedAt, lagMilliseconds: governance.asOf.lagMilliseconds, broken: query.isError } : null}
      >
        <Boards post={post} organisationId={organisationId} shown="governance" />
      </Head>
      {governance === undefined ? (
        <main className="notice">{query.error ? <Failed problem={query.error} retry={() => void query.refetch()} /> : <Loading />}</main>
      ) : (
        <main className="board-main governance">
          <div className="stage">
            {open === null ? (
              <Places governance={governance} line={line} />
            ) : (
              <Opened key={`${open.line} ${open.measure}`} governance={governance} figure={open} post={post} onClose={close} />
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
      <Foot />
    </div>
  )
}
