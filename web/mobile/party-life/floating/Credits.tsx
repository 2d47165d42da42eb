/**
 * Shows which attendance duties of the home branch a floating member has met, with the rule for each. Attendance at the host counts at
 * home.
 */
import { useState } from 'react'
import { segmentKinds } from '#contract/party-life/meetings'
import { useT } from '../../../shared/i18n.ts'
import { today } from '../../ui/days.ts'
import { Icon } from '../../ui/Icon.tsx'
import { periodName } from '../../../shared/period.ts'
import { RuleSheet } from '../../ui/RuleSheet.tsx'
import type { Credit } from './model.ts'

const isMet = ({ credit }: Credit) => credit === 'MET_AT_HOME' || credit === 'MET_AT_HOST'

/** True if the period ended without attendance, so the member can no longer act on it. */
const isPast = ({ credit, periodEnd }: Credit) => credit === 'OPEN' && periodEnd < today()

export function Credits({ credits }: { credits: readonly Credit[] }) {
  const t = useT()
  const [explained, setExplained] = useState<Credit>()
  const formatTitle = ({ kind, period }: Credit) =>
    t('mobile.floating.credit.line', { kind: t(segmentKinds.words[kind]), period: periodName(period, t) })
  const isOpen = (credit: Credit) => credit.credit === 'OPEN' && !isPast(credit)
  const open = credits.filter(isOpen)
  const others = credits.filter((credit) => !isOpen(credit))
  return (
    <>
      {open.length > 0 && (
        <ul className="verdicts">
          {open.map((credit) => (
            <li key={`${credit.ruleId} ${credit.period}`} className="card">
              <div className="apart">
                <b>{formatTitle(credit)}</b>
                <button type="button" className="text" onClick={() => setExplained(credit)}>
                  {t('mobile.duty.why')}
                </button>
              </div>
              <p className="wait">{t('mobile.floating.credit.OPEN')}</p>
            </li>
          ))}
        </ul>
      )}
      {others.length > 0 && (
        <ul className="rows card">
          {others.map((credit) => (
            <li key={`${credit.ruleId} ${credit.period}`}>
              <button type="button" className="row-button" aria-haspopup="dialog" onClick={() => setExplained(credit)}>
                <span>
                  {t(segmentKinds.words[credit.kind])}
                  <small>{periodName(credit.period, t)}</small>
                </span>
                <b className={isMet(credit) ? 'ok' : undefined}>
                  {isMet(credit) && <i aria-hidden="true">✓ </i>}
                  {t(`mobile.floating.credit.${isPast(credit) ? 'PAST' : credit.credit}`)}
                </b>
                <Icon name="forward" />
              </button>
            </li>
          ))}
        </ul>
      )}
      {explained !== undefined && (
        <RuleSheet ruleId={explained.ruleId} sentence={explained.sentence} onClose={() => setExplained(undefined)} />
      )}
    </>
  )
}
