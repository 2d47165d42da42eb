/** Shows one duty and the easiest way to meet it. The "why" button opens the rule and its article. */
import { useState } from 'react'
import { Link } from 'wouter'
import { dutyStates } from '#contract/party-life/duties'
import { type Duty, isElectionDuty, isReviewDuty, suggestDutyAction } from '../../shared/party-life/duties/duties.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { type GatheringRow, gatheringHref } from '../party-life/meetings/meeting/gathering.ts'
import { formatShortDay, today } from '../ui/days.ts'
import { RuleSheet } from '../ui/RuleSheet.tsx'
import { formatDuty } from './formatDuty.ts'

/** @param gatherings the branch's recent and upcoming gatherings */
export function DutyCard({ duty, gatherings }: { duty: Duty; gatherings: readonly GatheringRow[] }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const [isRuleOpen, setRuleOpen] = useState(false)
  const missed = duty.state === 'MISSED'
  const inReview = isReviewDuty(duty)
  const suggestion = suggestDutyAction(duty, gatherings, today())
  const { title, by, how } = formatDuty(duty, suggestion, { t, say: localize, language })
  return (
    <article className="card duty-card">
      <h3>{title}</h3>
      <p className={missed ? 'late' : 'wait'}>
        {by !== '' && <>{by} · </>}
        {t(dutyStates.words[duty.state])}
      </p>
      <p className="quiet">{how}</p>
      <div className="card-acts">
        {isElectionDuty(duty) && (
          <Link href="/services/election/apply" className="button small">
            {t('shared.dutyWay.toElect')}
          </Link>
        )}
        {inReview && (
          <Link href="/reviews/branch" className="button small">
            {t('shared.dutyWay.toReview')}
          </Link>
        )}
        {!inReview && suggestion?.how === 'PLAN' && (
          <Link href={`/meetings/plan?kind=${duty.kind}&day=${missed ? duty.periodEnd : suggestion.day}`} className="button small">
            {missed ? t('mobile.duty.makeUp') : t('mobile.duty.plan', { day: formatShortDay(suggestion.day, language) })}
          </Link>
        )}
        {!inReview && suggestion?.how === 'TOGETHER' && (
          <Link href={`${gatheringHref(suggestion.gathering.row)}/edit?kind=${duty.kind}`} className="button small">
            {t('mobile.duty.add', { day: formatShortDay(suggestion.gathering.day, language) })}
          </Link>
        )}
        {!inReview && (suggestion?.how === 'CONFIRM' || suggestion?.how === 'UNDER_WAY') && (
          <Link href={gatheringHref(suggestion.gathering.row)} className="button outline small">
            {t('mobile.duty.look')}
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
