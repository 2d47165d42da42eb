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

/** No stream tells of a case or a report: its moment would say who sent it. The few command centres ask often, the many lobbies seldom. */
const askAgainMilliseconds = { centre: 2000, lobby: 15_000 }

/** 治理和服务: cases and residents' reports of one place, and of each place directly below it. */
export function GovernancePage({ post, organisationId }: { post: Post; organisationId: string }) {
  const go = useGo()
  const [chosen, choose] = useState(ofAll)
  const [opened, setOpened] = useState<{ at: string; figure: Figure; from: Element | null } | null>(null)
  // What was opened belongs to the place it was opened at.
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
