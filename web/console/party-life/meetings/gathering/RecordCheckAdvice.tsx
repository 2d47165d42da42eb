import { checkRecord } from '#contract/party-life/record'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { RuleExplanation } from '../../../ui/list/RuleExplanation.tsx'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'

/** Shows the record check's suggestions before signing and confirming. They block nothing and are not stored. */
export function RecordCheckAdvice({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const localize = useLocalize()
  const { data } = useOperation(checkRecord, { params: { organisationId: gathering.organisationId, gatheringId: gathering.id } })
  if (data === undefined) return null
  return (
    <div>
      <h4>{t('console.check.title')}</h4>
      {data.items.length === 0 ? (
        <p className="quiet">{t('console.check.nothing')}</p>
      ) : (
        <ul className="points">
          {data.items.map(({ sentence, ruleId }) => (
            <li key={sentence.zh}>
              {localize(sentence)} <RuleExplanation ruleId={ruleId} />
            </li>
          ))}
        </ul>
      )}
      <p className="quiet">{t('console.check.only')}</p>
    </div>
  )
}
