/** Ticket queue (排队叫号): single keys issue and call tickets. Also shows today's appointments. It works offline. */
import { useEffect, useEffectEvent, useState } from 'react'
import { Link } from 'wouter'
import { callActs, lanes, mostDesks } from '#contract/public-services/stations'
import { formatDate } from '../../../shared/dates.ts'
import { currentLanguage, useLanguage, useT, translate } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import '../../../shared/public-services/stations/translations.ts'
import { NativeSelect } from '../../ui/field/NativeSelect.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { useUrlState } from '../../ui/urls.ts'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { TodayAppointments } from './TodayAppointments.tsx'
import { useQueue } from './useQueue.ts'
import './queue.css'

type Lane = (typeof lanes)[number]
type CallAction = (typeof callActs)[number]

const desks = Array.from({ length: mostDesks }, (_, n) => String(n + 1))
const ticketKeys: Record<Lane, string> = { USUAL: '1', FIRST: '2', BOOKED: '3' }
const callingKeys = [
  ['NEXT', 'N'],
  ['AGAIN', 'R'],
  ['SKIP', 'S'],
] as const

/** Speaks the called number for visitors who cannot read, if the browser supports speech synthesis. */
function announce(called: { number: number; desk: number }): void {
  if (!('speechSynthesis' in window)) return
  const utterance = new SpeechSynthesisUtterance(translate('stations.calling', called))
  utterance.lang = currentLanguage() === 'zh' ? 'zh-CN' : 'en'
  speechSynthesis.cancel()
  speechSynthesis.speak(utterance)
}

export function QueuePage() {
  const t = useT()
  const language = useLanguage()
  const address = useUrlState()
  const organisationId = useSession().post?.organisationId ?? ''
  const desk = Number(desks.find((each) => each === address.get('desk')) ?? 1)
  const { asked, isAlone, busy, problem, act, take, callAt } = useQueue(organisationId)
  const serving = asked.data?.called.find((one) => one.desk === desk)?.number ?? null
  const [issued, setIssued] = useState<{ number: number; ahead: number }>()
  const issueTicket = async (lane: Lane) => setIssued(await take(lane))
  const callFor = async (action: CallAction, number = serving) => {
    const now = (await callAt({ act: action, desk, number })).called.find((one) => one.desk === desk)
    if (now !== undefined && action !== 'BACK') announce(now)
  }
  const ticketButtons = (['USUAL', 'FIRST', 'BOOKED'] as const).map((lane) => ({
    key: ticketKeys[lane],
    name: t(lanes.words[lane]),
    work: () => issueTicket(lane),
  }))
  const callButtons = callingKeys.map(([action, key]) => ({ key, name: t(callActs.words[action]), work: () => callFor(action) }))
  const onKey = useEffectEvent((event: KeyboardEvent) => {
    const isTyping = event.target instanceof Element && event.target.closest('input, textarea, select, dialog, [role=dialog]') !== null
    const pressed = [...ticketButtons, ...callButtons].find(({ key }) => key === event.key.toUpperCase())
    if (pressed !== undefined && !(isTyping || event.ctrlKey || event.altKey || event.metaKey || event.repeat)) act(pressed.work)
  })
  useEffect(() => {
    const listener = (event: KeyboardEvent) => onKey(event)
    document.addEventListener('keydown', listener)
    return () => document.removeEventListener('keydown', listener)
  }, [])
  const buttons = (all: typeof ticketButtons | typeof callButtons) => (
    <div className="buttons">
      {all.map(({ key, name, work }) => (
        <button
          key={key}
          type="button"
          className={key === 'N' ? 'button' : 'button outline'}
          aria-keyshortcuts={key}
          aria-busy={busy}
          onClick={() => act(work)}
        >
          {name} <kbd aria-hidden="true">{key}</kbd>
        </button>
      ))}
    </div>
  )
  return (
    <QueryBoundary request={asked}>
      {({ waiting, missed, mostAhead, days }) => (
        <div className="page queue">
          {isAlone && (
            <p className="note" role="status">
              {t('stations.queue.alone')}
            </p>
          )}
          <section className="card" aria-labelledby="calling">
            <div className="apart">
              <h2 id="calling">{t('stations.queue.serving')}</h2>
              <NativeSelect
                aria-label={t('stations.queue.desk')}
                value={String(desk)}
                options={desks}
                nameOf={(n) => t('stations.desk', { n })}
                onChoose={(n) => address.set({ desk: n })}
              />
            </div>
            <p className="queue-number" role="status">
              {serving === null ? <small>{t('stations.queue.nobody')}</small> : t('stations.number', { n: serving })}
            </p>
            {buttons(callButtons)}
          </section>
          <section className="card" aria-labelledby="taking">
            <h2 id="taking">{t('stations.queue.take')}</h2>
            <p className="queue-number" role="status">
              {issued && t('stations.number', { n: issued.number })}{' '}
              <small>{issued ? t('stations.queue.ahead', { n: issued.ahead }) : t('stations.queue.takeNote')}</small>
            </p>
            {buttons(ticketButtons)}
          </section>
          <FormError problem={problem} />
          <section className="card" aria-labelledby="waiting">
            <h2 id="waiting">{t('stations.waiting', { n: waiting.length })}</h2>
            <ol>
              {waiting.map(({ number, lane, due }) => (
                <li key={number}>
                  <b>{t('stations.number', { n: number })}</b> {lane !== 'USUAL' && <span className="tag">{t(lanes.words[lane])}</span>}{' '}
                  {due && <span className="quiet">{t('stations.queue.due')}</span>}
                </li>
              ))}
            </ol>
            <div className="buttons">
              {missed.map((number) => (
                <button key={number} type="button" className="button outline" onClick={() => act(() => callFor('BACK', number))}>
                  {t('stations.queue.back', { n: number })}
                </button>
              ))}
            </div>
            <p className="quiet">{t('stations.queue.order', { n: mostAhead })}</p>
          </section>
          <TodayAppointments organisationId={organisationId} act={act} give={issueTicket} />
          <footer className="stack">
            <p className="buttons">
              <Link href={`/governing?kind=handover&new=yes${handoverPrefill(waiting, missed)}`}>{t('stations.queue.handOver')}</Link>
              <a href={`/screen/stations/${organisationId}`} target="_blank" rel="noreferrer">
                {t('stations.screen.title')}
              </a>
              <a href={`/kiosk/${organisationId}`} target="_blank" rel="noreferrer">
                {t('stations.kiosk.title')}
              </a>
              <a href={`/stations/${organisationId}`} target="_blank" rel="noreferrer">
                {t('stations.queue.page')}
              </a>
            </p>
            <p className="quiet">
              {[
                t('stations.queue.kept'),
                ...days.map(({ day, taken }) => t('stations.queue.day', { day: formatDate(day, language), n: taken })),
              ].join(' · ')}
            </p>
          </footer>
        </div>
      )}
    </QueryBoundary>
  )
}

/** Returns a URL parameter that prefills the handover form with the tickets left for the next shift. */
function handoverPrefill(waiting: readonly { number: number }[], missed: readonly number[]): string {
  const numbers = [...waiting.map(({ number }) => number), ...missed].join(translate('shared.confirmers.and'))
  return numbers === '' ? '' : `&say.left=${encodeURIComponent(translate('stations.queue.left', { numbers }))}`
}
