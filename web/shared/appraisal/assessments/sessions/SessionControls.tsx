/** Session controls: the buttons to start, pause and end it, and the shared agenda. */
import { useEffect, useRef, useState } from 'react'
import { schemeText } from '#contract/appraisal/schemeTexts'
import type { BodyOf } from '#contract/operation'
import { putSessionItem, putSessionStep } from '#contract/appraisal/sessions'
import { type TranslationKey, useT } from '../../../i18n.ts'
import { useAction } from '../../../query.ts'
import { SessionErrorMessage } from './parts.tsx'
import { type At, isLive, type Seated } from './translations.ts'
import { requestId } from '../../../requestId.ts'

type Kind = BodyOf<typeof putSessionStep>['kind']

export function SessionControls({ params, session }: { params: At; session: Seated }) {
  const t = useT()
  const { run, busy, problem } = useAction(putSessionStep)
  const [isEnding, setEnding] = useState(false)
  const { state, leads } = session
  const take = (kind: Kind) => () => void run({ params: { ...params, stepId: requestId(kind, params) }, body: { kind } }).catch(() => {})
  // Ignore the second click of a double click, which would hit the button that replaces this one.
  const button = (labelKey: TranslationKey, onClick: () => void, isPrimary = false) => (
    <button
      key={labelKey}
      type="button"
      className={isPrimary ? 'button' : 'button outline'}
      disabled={busy}
      onClick={({ detail }) => detail < 2 && onClick()}
    >
      {t(labelKey)}
    </button>
  )
  if (state !== 'WAITING' && !isLive(session)) return null
  const running = [
    state === 'HOLDING' ? button('sessions.steer.interrupt', take('INTERRUPT')) : button('sessions.steer.resume', take('RESUME'), true),
    leads ? button('sessions.steer.end', () => setEnding(true)) : button('sessions.steer.lead', take('LEAD')),
  ]
  const ending = [button('sessions.steer.notYet', () => setEnding(false)), button('sessions.steer.endSure', take('END'), true)]
  return (
    <>
      <div className="acts">
        {isEnding && <span role="status">{t('sessions.steer.sure')}</span>}
        {state === 'WAITING'
          ? button(leads ? 'sessions.steer.begin' : 'sessions.steer.beginFor', take('BEGIN'), leads)
          : isEnding
            ? ending
            : running}
      </div>
      <SessionErrorMessage problem={problem} />
    </>
  )
}

/**
 * Returns the selected indicator and its setter. It follows the chair, but the user may select another until the chair moves on. All of
 * this browser's windows for the session share the selection.
 */
export function useSelectedIndicator({ id, item, indicators }: Seated, first: string | null) {
  const [selection, setSelection] = useState(first === null ? undefined : { code: first, from: item })
  const channel = useRef<BroadcastChannel>(undefined)
  if (selection !== undefined && selection.from !== item) setSelection(undefined)
  useEffect(() => {
    const opened = new BroadcastChannel(`yigongli.session.${id}`)
    opened.addEventListener('message', ({ data }: MessageEvent<typeof selection>) => setSelection(data))
    channel.current = opened
    return () => opened.close()
  }, [id])
  const select = (code: string) => {
    setSelection({ code, from: item })
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no target
    channel.current?.postMessage({ code, from: item })
  }
  return [selection?.code ?? item ?? indicators.find(({ kind }) => kind !== 'GROUP')?.code, select] as const
}

interface AgendaProps {
  params: At
  session: Seated
  code: string | undefined
  onLook: (code: string) => void
}

export function Agenda({ params, session, code: looked, onLook }: AgendaProps) {
  const t = useT()
  const { run } = useAction(putSessionItem)
  const list = useRef<HTMLOListElement>(null)
  const controlsAgenda = session.leads && isLive(session)
  useEffect(() => {
    // On a phone the agenda is one row. Scroll that row, never the page.
    const chosen = list.current?.querySelector<HTMLElement>(`[data-code="${looked}"]`)
    if (chosen) list.current?.scrollTo({ left: chosen.offsetLeft - 40 })
  }, [looked])
  return (
    <nav className="session-agenda" aria-label={t('sessions.agenda.title')}>
      <ol ref={list}>
        {session.indicators.map(({ code, name, kind }) => (
          <li key={code} data-code={code}>
            {kind === 'GROUP' ? (
              <small>{t(schemeText(name))}</small>
            ) : (
              <button
                type="button"
                aria-current={code === looked ? 'true' : undefined}
                onClick={() => {
                  onLook(code)
                  if (controlsAgenda) run({ params, body: { code } }).catch(() => {})
                }}
              >
                <small>{code}</small> <span>{t(schemeText(name))}</span> {code === session.item && <b>{t('sessions.agenda.now')}</b>}
              </button>
            )}
          </li>
        ))}
      </ol>
      {controlsAgenda && <p className="quiet">{t('sessions.agenda.follow')}</p>}
    </nav>
  )
}
