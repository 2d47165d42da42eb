/** Shows the record check's suggestions before signing or confirming. They block nothing and are not stored. */
import { checkRecord } from '#contract/party-life/record'
import { useLocalize, useT } from '../../../../shared/i18n.ts'
import { useOperation } from '../../../../shared/query.ts'
import type { Gathering } from './gathering.ts'

export function Advice({ gathering }: { gathering: Gathering }) {
  const t = useT()
  const localize = useLocalize()
  const request = useOperation(checkRecord, { params: { organisationId: gathering.organisationId, gatheringId: gathering.id } })
  if (request.data === undefined) return null
  if (request.data.items.length === 0) return <p className="quiet">{t('mobile.check.nothing')}</p>
  return (
    <section aria-labelledby="check">
      <h3 id="check">{t('mobile.check.title')}</h3>
      <ul className="points">
        {request.data.items.map(({ sentence }) => (
          <li key={sentence.zh}>{localize(sentence)}</li>
        ))}
      </ul>
      <p className="quiet">{t('mobile.check.only')}</p>
    </section>
  )
}
