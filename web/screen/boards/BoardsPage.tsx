/** The boards of a signed-in operator, who can drill down, rotate them, and act on alarms and units. */
import { lazy, type ReactElement, Suspense, useState } from 'react'
import { Redirect, useLocation, useSearchParams } from 'wouter'
import type { ActionTarget } from '#contract/command/alarms'
import { type Board, type BoardKey, getBoard, listBoardAlarms } from '#contract/command/boards'
import { dashboardPeriods, defaultPeriod } from '#contract/data/periods'
import { holds } from '#contract/roles'
import { useT } from '../../shared/i18n.ts'
import { useOperation } from '../../shared/query.ts'
import type { Post } from '../../shared/session.tsx'
import { Failed, Loading } from '../../shared/states.tsx'
import { thisMonth } from '../gathering/month.ts'
import { NoPost } from '../NoPost.tsx'
import { ScreenFooter } from '../ScreenFooter.tsx'
import { ScreenLink, useScreenNavigate } from '../steer/ScreenLink.tsx'
import { useKeyboardNavigation } from '../steer/useKeyboardNavigation.ts'
import type { BoardControls } from './boardControls.ts'
import { BoardView } from './BoardView.tsx'
import { Rotation } from './Rotation.tsx'

const ActionPanel = lazy(async () => ({ default: (await import('../../shared/command/actions/ActionPanel.tsx')).ActionPanel }))

const refetchMilliseconds = 2000

interface BoardsPageProps {
  post: Post
  /** By default the post's first board, and its whole jurisdiction. */
  board?: BoardKey | undefined
  area?: string | undefined
}

export function BoardsPage({ post, board: key, area }: BoardsPageProps): ReactElement {
  const t = useT()
  const navigate = useScreenNavigate()
  const [, setLocation] = useLocation()
  const [target, setTarget] = useState<ActionTarget>()
  const [search] = useSearchParams()
  const chosenPeriod = dashboardPeriods.find((each) => each === search.get('period'))
  const options = { refetchInterval: refetchMilliseconds, keep: true }
  const request = useOperation(getBoard, { query: { board: key, area, period: chosenPeriod ?? defaultPeriod(thisMonth()) } }, options)
  const alarms = useOperation(listBoardAlarms, { query: { area } }, options)
  // The last board stays on the screen while the next cannot be loaded, so that an unattended rotation outlasts a lost connection.
  const [last, setLast] = useState<{ board: Board; receivedAt: number }>()
  if (request.data && !request.isPlaceholderData && request.dataUpdatedAt !== last?.receivedAt)
    setLast({ board: request.data, receivedAt: request.dataUpdatedAt })
  const { error } = request
  const isRefused = error !== null && error.status >= 400 && error.status < 500
  const shown = isRefused ? undefined : last
  const controls: BoardControls = {
    pathTo: ({ period = chosenPeriod, ...to }) =>
      ['/boards', to.board ?? key ?? shown?.board.key, to.area ?? area].filter(Boolean).join('/') + (period ? `?period=${period}` : ''),
    openArea: (code) => navigate(controls.pathTo({ area: code })),
    act: setTarget,
  }
  useKeyboardNavigation(() => {
    const parent = shown?.board.trail.at(-2)
    if (target !== undefined) setTarget(undefined)
    else if (parent !== undefined) controls.openArea(parent.code)
    else if (isRefused) navigate('/')
  })
  if (key === undefined && error?.code === 'KIND_NOT_APPLICABLE')
    return holds(post.role, 'read:governance') ? <Redirect to="/governance" replace /> : <NoPost />
  if (shown === undefined)
    return (
      <div className="board">
        <main className="notice">
          <h1 className="unseen">{t('screen.title')}</h1>
          {error ? <Failed problem={error} retry={() => void request.refetch()} /> : <Loading />}
          {isRefused && <ScreenLink to="/">{t('screen.boards.home')}</ScreenLink>}
        </main>
        <ScreenFooter hint={false} />
      </div>
    )
  const { board, receivedAt } = shown
  return (
    <>
      <BoardView
        board={board}
        alarms={alarms.data}
        connection={{ receivedAt, isLost: error !== null || alarms.error !== null }}
        controls={controls}
        footer={
          <ScreenFooter hint={false}>
            <Rotation
              board={board}
              isHeld={target !== undefined}
              onShow={(next) => setLocation(controls.pathTo({ board: next }), { replace: true })}
            />
          </ScreenFooter>
        }
      />
      <Suspense>{target && <ActionPanel key={target.id} target={target} onClose={() => setTarget(undefined)} />}</Suspense>
    </>
  )
}
