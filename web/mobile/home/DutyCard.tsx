/** Shows one duty and the easiest way to meet it. The "why" button opens the rule and its article. */
import { useState } from 'react'
import { Link } from 'wouter'
import { dutyStates } from '#contract/party-life/duties'
import { type Duty, isElection, isReview, wayOf } from '../../shared/party-life/duties/duties.ts'
import { useLanguage, useLocalize, useT } from '../../shared/i18n.ts'
import { type GatheringRow, pathOf } from '../party-life/meetings/meeting/gathering.ts'
import { showShortDay, today } from '../ui/days.ts'
import { Why } from '../ui/Why.tsx'
import { dutyWords } from './dutyWords.ts'

/** @param gatherings the branch's recent and upcoming gatherings */
export function DutyCard({ duty, gatherings }: { duty: Duty; gatherings: readonly GatheringRow[] }) {
  const t = useT()
  const localize = useLocalize()
  const language = useLanguage()
  const [asking, setAsking] = useState(false)
  const missed = duty.state === 'MISSED'
  const inReview = isReview(duty)
  const way = wayOf(duty, gatherings, today())
  const { title, by, how } = dutyWords(duty, way, { t, say: localize, language })
  return (
    <article className="card duty-card">
      <h3>{title}</h3>
      <p className={missed ? 'late' : 'wait'}>
        {by !== '' && <>{by} · </>}
        {t(dutyStates.words[duty.state])}
      </p>
      <p className="quiet">{how}</p>
      <div className="card-acts">
        {isElection(duty) && (
          <Link href="/services/election/apply" className="button small">
            {t('shared.dutyWay.toElect')}
          </Link>
        )}
        {inReview && (
          <Link href="/reviews/branch" className="button small">
            {t('shared.dutyWay.toReview')}
          </Link>
        )}
        {!inReview && way?.how === 'PLAN' && (
          <Link href={`/meetings/plan?kind=${duty.kind}&day=${missed ? duty.periodEnd : way.day}`} className="button small">
            {missed ? t('mobile.duty.makeUp') : t('mobile.duty.plan', { day: showShortDay(way.day, language) })}
          </Link>
        )}
        {!inReview && way?.how === 'TOGETHER' && (
          <Link href={`${pathOf(way.gathering.row)}/edit?kind=${duty.kind}`} className="button small">
            {t('mobile.duty.add', { day: showShortDay(way.gathering.day, language) })}
          </Link>
        )}
        {!inReview && (way?.how === 'CONFIRM' || way?.how === 'UNDER_WAY') && (
          <Link href={pathOf(way.gathering.row)} className="button outline small">
            {t('mobile.duty.look')}
          </Link>
        )}
        <button type="button" className="text" onClick={() => setAsking(true)}>
          {t('mobile.duty.why')}
        </button>
      </div>
      {asking && <Why ruleId={duty.ruleId} sentence={duty.why} duty={duty} onClose={() => setAsking(false)} />}
    </article>
  )
}
