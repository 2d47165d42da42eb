/** Lists the online halls, and shows one with its addresses and QR codes. */
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { Link } from 'wouter'
import { closeHall, exhibitKinds, getHall, getHallFile, type Hall, type HallRow, listHalls } from '#contract/education/exhibition'
import { packReviewStates } from '#contract/party-life/study'
import { buildMediaUrl } from '../../../shared/buildMediaUrl.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { translate, useLocalize, useT } from '../../../shared/i18n.ts'
import { usePrintArea } from '../../../shared/print.ts'
import { QrCodeImage } from '../../../shared/QrCodeImage.tsx'
import { useAction, useOperation, usePagedOperation } from '../../../shared/query.ts'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { newIdFor } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { renderStatus, type Status, statusCell } from '../../ui/list/renderCell.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { workPath } from '../../ui/urls.ts'
import { HallForm } from './HallForm.tsx'
import './curation.css'

export function OnlineHalls({ organisation: { id: organisationId } }: { organisation: Organisation }): ReactElement {
  const t = useT()
  const request = usePagedOperation(listHalls, { params: { organisationId }, query: { limit: 100 } })
  return (
    <ListPage
      label={t('curation.list')}
      request={request}
      empty={t('curation.empty')}
      idOf={(row) => row.id}
      coverOf={({ id: hallId, title, coverId: fileId }) => ({
        title,
        pictureUrl: fileId && buildMediaUrl(getHallFile, { params: { hallId, fileId }, query: { draft: 'true', size: 'medium' } }),
      })}
      columns={[
        { key: 'title', title: t('curation.title'), isBold: true, cell: (row) => row.title },
        { key: 'owner', title: t('curation.owner'), hideWhenNarrow: true, cell: (row) => placeName(row.organisationName) },
        { key: 'exhibits', title: t('curation.exhibits'), number: true, cell: (row) => row.exhibitCount },
        { key: 'state', title: t('curation.state'), ...statusCell(describeHall) },
      ]}
      adds={{ words: t('curation.new'), newId: () => newIdFor(`hall.${organisationId}`) }}
      panes={{
        hall: (hallId) => ({ title: t('curation.list'), wide: true, body: <HallRecord hallId={hallId} organisationId={organisationId} /> }),
        new: (hallId, open) => ({
          title: t('curation.new'),
          wide: true,
          body: <HallForm params={{ organisationId, hallId }} onDone={() => open('hall', hallId)} onLeave={() => open()} />,
        }),
      }}
    />
  )
}

function describeHall({ isOpen, hasDraft, review }: HallRow): Status {
  if (isOpen && !hasDraft) return ['ok', translate('curation.open')]
  const isDraft = review === null || review.state === 'APPROVED' || review.state === 'DROPPED'
  const state = translate(isDraft ? 'curation.draft' : packReviewStates.words[review.state])
  return [review?.state === 'RETURNED' ? 'late' : 'wait', isOpen ? translate('curation.changes', { state }) : state]
}

function HallRecord({ hallId, organisationId }: { hallId: string; organisationId: string }): ReactElement {
  const [isEditing, setEditing] = useState(false)
  const request = useOperation(getHall, { params: { hallId }, query: { draft: 'true' } })
  const stop = () => setEditing(false)
  return (
    <QueryBoundary request={request}>
      {(hall) =>
        isEditing ? (
          <HallForm params={{ organisationId, hallId }} hall={hall} onDone={stop} onLeave={stop} />
        ) : (
          <HallDetails hall={hall} isOwn={hall.organisationId === organisationId} onEdit={() => setEditing(true)} />
        )
      }
    </QueryBoundary>
  )
}

function HallDetails({ hall, isOwn, onEdit }: { hall: Hall; isOwn: boolean; onEdit: () => void }): ReactElement {
  const t = useT()
  const [areaRef, printArea] = usePrintArea()
  const localize = useLocalize()
  const closing = useAction(closeHall)
  const [isClosing, setClosing] = useState(false)
  const { id, review, isOpen } = hall
  const base = `${location.origin}/exhibition`
  const close = () =>
    closing.run({ params: { organisationId: hall.organisationId, hallId: id }, body: {} }).finally(() => setClosing(false))
  return (
    <div ref={areaRef} className="stack hall-record">
      <h3 className="title">{hall.title}</h3>
      <p>{hall.summary}</p>
      {review?.notice && <p className="late">{localize(review.notice)}</p>}
      <DescriptionList
        facts={[
          [t('curation.state'), renderStatus(describeHall(hall))],
          review?.state === 'RETURNED' && [t('curation.returnReason'), review.returnReason],
          isOpen && [t('curation.kiosk'), `${base}/kiosk/${id}`],
        ]}
      />
      {isOpen && <small>{t('curation.kioskHint')}</small>}
      <div className="buttons">
        {isOwn && (
          <Button type="primary" onClick={onEdit}>
            {t('curation.edit')}
          </Button>
        )}
        {hall.hasDraft && (
          <Button href={`${base}/${id}?draft`} target="_blank">
            {t('curation.preview')}
          </Button>
        )}
        {isOpen && (
          <Button href={`${base}/${id}`} target="_blank">
            {t('curation.visit')}
          </Button>
        )}
        <Button onClick={printArea}>{t('curation.print')}</Button>
        {isOwn && isOpen && <Button onClick={() => setClosing(true)}>{t('curation.close')}</Button>}
        {review !== null && (
          <Link href={`${workPath('education', 'exhibition-hall')}&case=${review.caseId}`}>{t('curation.showReview')}</Link>
        )}
      </div>
      {isClosing && (
        <ConfirmPanel
          label={t('curation.close')}
          submitLabel={t('curation.close')}
          cancelLabel={t('console.cancel')}
          busy={closing.busy}
          onConfirm={() => void close().catch(() => {})}
          onCancel={() => setClosing(false)}
        >
          <p>{t('curation.closeWarning')}</p>
        </ConfirmPanel>
      )}
      <FormError problem={closing.problem} />
      <ul className="exhibit-codes" aria-label={t('curation.codes')}>
        {hall.exhibits.map((exhibit) => (
          <li key={exhibit.id}>
            <QrCodeImage text={`${base}/${id}/${exhibit.id}`} label={exhibit.title} />
            <b>{exhibit.title}</b>
            <small>{t(exhibitKinds.words[exhibit.kind])}</small>
          </li>
        ))}
      </ul>
    </div>
  )
}
