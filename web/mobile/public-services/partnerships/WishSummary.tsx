import type { ReactElement } from 'react'
import { isChosen } from '#procedures'
import { useT } from '../../../shared/i18n.ts'
import { getWishResult, WishPhotos, type WishProps } from '../../../shared/public-services/partnerships/WishPhotos.tsx'
import '../../../shared/public-services/partnerships/translations.ts'
import { Facts } from '../../ui/Facts.tsx'

/** The top of a wish's case page: the unit and its result, and for an office the resident's contact details. */
export function WishSummary({ organisationId, caseDetail }: WishProps): ReactElement {
  const t = useT()
  const { entries } = caseDetail
  const { what = entries.find(({ step }) => step === 'publish')?.answers['what'], contact, phone, address } = entries[0]?.answers ?? {}
  const unit = entries.findLast(({ step }) => ['claim', 'release', 'fulfil'].includes(step))?.answers['unit']
  const { result } = getWishResult(caseDetail)
  const isOffice = organisationId !== null
  const rows: [string, string][] = [
    [t('partnerships.contact'), isOffice ? ([contact, phone, address].filter(Boolean) as string[]).join(' ') : ''],
    [t('partnerships.unit'), isChosen(unit) ? unit.name : ''],
    [t('partnerships.result'), typeof result === 'string' ? result : ''],
  ]
  return (
    <section className="card">
      <h2>{String(what)}</h2>
      <Facts rows={rows.filter(([, text]) => text !== '')} />
      <WishPhotos organisationId={organisationId} caseDetail={caseDetail} />
      {isOffice && typeof phone === 'string' && caseDetail.end === null && (
        <a className="button outline wide" href={`tel:${phone}`}>
          {t('partnerships.call')}
        </a>
      )}
    </section>
  )
}
