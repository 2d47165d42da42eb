import { checkRecord } from '#contract/party-life/record'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import { Why } from '../../../ui/list/Why.tsx'
import type { Gathering } from '../../../../shared/party-life/meetings/gathering.ts'

/** The record check, before signing and before confirming: sentences to think about. It hinders nothing and is kept nowhere. */
export function Advice({ gathering }: { gathering: Gathering }) {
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
              {localize(sentence)} <Why ruleId={ruleId} />
            </li>
          ))}
        </ul>
      )}
      <p className="quiet">{t('console.check.only')}</p>
    </div>
  )
}
