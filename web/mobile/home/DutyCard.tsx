/** Shows one duty and the easiest way to meet it. The "why" button opens the rule and its article. */
import { useState } from 'react'
import { Link } from 'wouter'
import { dutyStates } from '#contract/party-life/duties'
import { formatDateTime } from '../../shared/dates.ts'
import { type Duty, suggestDutyAction } from '../../shared/party-life/duties/duties.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import type { GatheringRow } from '../party-life/meetings/meeting/gathering.ts'
import { today } from '../ui/days.ts'
import { RuleSheet } from '../ui/RuleSheet.tsx'
import { formatDuty } from './formatDuty.ts'

/** @param gatherings the branch's recent and upcoming gatherings */
export function DutyCard({ duty, gatherings }: { duty: Duty; gatherings: readonly GatheringRow[] }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const [isRuleOpen, setRuleOpen] = useState(false)
  const missed = duty.state === 'MISSED'
  const suggestion = suggestDutyAction(duty, gatherings, today())
  const { title, by, how, action } = formatDuty(duty, suggestion, { t, say: localize, language })
  return (
    <article className="card duty-card">
      <h3>{title}</h3>
      <p className={missed ? 'late' : 'wait'}>
        {by !== '' && <>{by} · </>}
        {t(duty.stateName ?? dutyStates.words[duty.state])}
      </p>
      {duty.reminder && (
        <p className="wait">
          {formatDateTime(duty.reminder.at, language)} {t('shared.dutyWay.reminded', duty.reminder)}
        </p>
      )}
      <p className="quiet">{how}</p>
      <div className="card-acts">
        {action && (
          <Link href={action.href} className="button outline small">
            {action.name}
          </Link>
        )}
        <button type="button" className="text" onClick={() => setRuleOpen(true)}>
          {t('mobile.duty.why')}
        </button>
      </div>
      {isRuleOpen && <RuleSheet ruleId={duty.ruleId} sentence={duty.why} duty={duty} onClose={() => setRuleOpen(false)} />}
    </article>
  )
}
