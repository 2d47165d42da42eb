/**
 * The counter's sidebar: connection status, remaining case numbers, and applications received here. On a station node it also lists those
 * of other counters.
 */
import type { KeyboardEvent } from 'react'
import { formatDateTime } from '../../../../shared/dates.ts'
import { useLanguage, useLocalize, useT } from '../../../../shared/i18n.ts'
import { useSync } from '../../../../shared/offline/useSync.ts'
import { StatusBadge } from '../../../ui/list/StatusBadge.tsx'
import { OtherCounters } from './OtherCounters.tsx'
import { useStationNode } from './node.ts'
import type { TrackedSlip } from './slips.ts'
import type { CounterState } from './useCounter.ts'

const tones = { waiting: 'wait', refused: 'bad', merged: 'accent', arrived: 'ok' } as const

function onKey(event: KeyboardEvent<HTMLButtonElement>) {
  const row = event.currentTarget.parentElement
  const next = event.key === 'ArrowDown' ? row?.nextElementSibling : event.key === 'ArrowUp' ? row?.previousElementSibling : undefined
  if (next === undefined) return
  event.preventDefault()
  next?.querySelector('button')?.focus()
}

export function CounterSidebar({ desk, onTaken }: { desk: CounterState; onTaken: (taken: TrackedSlip) => void }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const { reached, left, taken, store } = desk
  const node = useStationNode()
  const { isPersistent } = useSync()
  const count = (stands: TrackedSlip['stands']) => taken.filter((one) => one.stands === stands).length
  return (
    <aside className={`card counter-taken${node === undefined ? '' : ' shared'}`} aria-label={t('counter.here')}>
      <div className="apart">
        <h2>{t('counter.here')}</h2>
        <StatusBadge tone={reached ? 'ok' : 'wait'}>{t(reached ? 'counter.reached' : 'counter.away')}</StatusBadge>
      </div>
      <p className="quiet" role="status">
        {[
          count('refused') > 0 && t('counter.refused', { count: count('refused') }),
          count('waiting') > 0 && t('counter.waiting', { count: count('waiting') }),
          count('waiting') > 0 && !reached && !isPersistent && node?.stands !== 'kept' && t('counter.mayBeCleared'),
          node !== undefined && t(`counter.node.${node.stands}`),
          left !== undefined && t(left === 0 ? 'counter.noneLeft' : 'counter.left', { count: left }),
          store === null || !('serviceWorker' in navigator)
            ? t('counter.keepsNothing')
            : t(desk.isReadyOffline ? 'counter.readyOffline' : 'counter.notReadyOffline'),
        ]
          .filter(Boolean)
          .join(' · ')}
      </p>
      {taken.length === 0 && <p className="quiet">{t('counter.noneYet')}</p>}
      <ul className="lined">
        {taken.map((one, n) => (
          <li key={one.caseId}>
            <button type="button" tabIndex={n === 0 ? 0 : -1} onKeyDown={onKey} onClick={() => onTaken(one)}>
              <b>{one.name || localize(one.words)}</b>
              <StatusBadge tone={tones[one.stands]}>{t(`counter.stands.${one.stands}`)}</StatusBadge>
              <small>
                {localize(one.words)} · {formatDateTime(one.at, language)}
              </small>
            </button>
          </li>
        ))}
      </ul>
      <OtherCounters desk={desk} />
    </aside>
  )
}
