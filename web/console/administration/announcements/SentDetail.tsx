import { useQuery } from '@tanstack/react-query'
import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import {
  announcementLimits,
  announcementStates,
  getSentAnnouncement,
  removeAnnouncement,
  withdrawAnnouncement,
} from '#contract/administration/announcements'
import { organisationKinds } from '#contract/directory/organisations'
import { roleNames } from '#contract/roles'
import { AnnouncementDocument } from '../../../shared/administration/announcements/AnnouncementDocument.tsx'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { usePrintArea } from '../../../shared/print.ts'
import { queryOptionsFor, useAction } from '../../../shared/query.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { AnnouncementForm } from './AnnouncementForm.tsx'
import type { Sent } from './AudienceFields.tsx'
import { Receipts } from './Receipts.tsx'

export const stateTones = { DRAFT: 'calm', SCHEDULED: 'wait', SENT: 'ok', WITHDRAWN: 'calm' } as const

/** An announcement or forward of the user's organisation, with its signatures. */
export function SentDetail({ id, onClose }: { id: string; onClose: () => void }): ReactElement {
  const request = useQuery({
    ...queryOptionsFor(getSentAnnouncement, { params: { announcementId: id } }),
    refetchInterval: ({ state }) => (state.data?.isDelivering ? 3000 : false),
  })
  return <QueryBoundary request={request}>{(sent) => <Content sent={sent} onClose={onClose} />}</QueryBoundary>
}

function Content({ sent, onClose }: { sent: Sent; onClose: () => void }): ReactElement {
  const t = useT()
  const [areaRef, printArea] = usePrintArea()
  const [step, setStep] = useState<'edit' | 'withdraw' | 'remove'>()
  const remove = useAction(removeAnnouncement)
  const { id, state, isForward } = sent
  const endStep = (): void => setStep(undefined)
  if (step === 'edit') return <AnnouncementForm id={id} saved={sent} onDone={endStep} onLeave={endStep} />
  const isUnsent = state === 'DRAFT' || state === 'SCHEDULED'
  return (
    <>
      <div className="buttons">
        <Button onClick={onClose}>{t('console.back')}</Button>
        {isUnsent && (
          <Button type="primary" onClick={() => setStep('edit')}>
            {t('announcements.edit')}
          </Button>
        )}
        {isUnsent && <Button onClick={() => setStep('remove')}>{t('announcements.remove')}</Button>}
        {state === 'SENT' && !isForward && <Button onClick={() => setStep('edit')}>{t('announcements.correct')}</Button>}
        {state === 'SENT' && (
          <Button onClick={() => setStep('withdraw')}>{t(isForward ? 'announcements.withdrawForward' : 'announcements.withdraw')}</Button>
        )}
        <Button onClick={printArea}>{t('console.print')}</Button>
        <span role="status">
          <StatusBadge tone={stateTones[state]}>{t(announcementStates.words[state])}</StatusBadge>{' '}
          {sent.isDelivering && t('announcements.receipts.delivering', { reached: sent.reached })}
        </span>
      </div>
      {step === 'withdraw' && <WithdrawForm id={id} onClose={endStep} />}
      {step === 'remove' && (
        <ConfirmPanel
          label={t('announcements.remove')}
          submitLabel={t('announcements.remove')}
          cancelLabel={t('console.cancel')}
          busy={remove.busy}
          onConfirm={() => void remove.run({ params: { announcementId: id } }).then(onClose, () => {})}
          onCancel={endStep}
        >
          <p>{t('announcements.removeEffect')}</p>
          <FormError problem={remove.problem} />
        </ConfirmPanel>
      )}
      {!isUnsent && sent.totals.total > 0 && <Receipts key={state} sent={sent} />}
      <div ref={areaRef}>
        <AnnouncementDocument announcement={{ ...sent, sendAt: sent.issuedAt }} />
      </div>
      <AudienceSummary sent={sent} />
    </>
  )
}

function AudienceSummary({ sent: { audience, organisations, sendAt, note, allowsForwarding } }: { sent: Sent }): ReactElement {
  const t = useT()
  const language = useLanguage()
  const join = (names: string[]): string => names.join(t('announcements.separator'))
  const everyone = t(audience.includesBelow ? 'announcements.audience.all' : 'announcements.audience.direct')
  return (
    <section className="card">
      <h2>{t('announcements.audience.title')}</h2>
      <DescriptionList
        facts={[
          [t('announcements.recipient'), join(organisations.map(({ name }) => name)) || everyone],
          organisations.length > 0 && [t('announcements.audience.includesBelow'), t(audience.includesBelow ? 'console.yes' : 'console.no')],
          [
            t('announcements.audience.kinds'),
            join(audience.kinds.map((kind) => t(organisationKinds.words[kind]))) || t('announcements.audience.allKinds'),
          ],
          [t('announcements.audience.roles'), join(audience.roles.map((role) => t(roleNames.words[role])))],
          [t('announcements.allowsForwarding'), t(allowsForwarding ? 'console.yes' : 'console.no')],
          [t('announcements.sendAt'), sendAt && formatDateTime(sendAt, language)],
          note !== '' && [t('announcements.note'), note],
        ]}
      />
    </section>
  )
}

function WithdrawForm({ id, onClose }: { id: string; onClose: () => void }): ReactElement {
  const t = useT()
  const draft = useDraft(`withdrawal.${id}`, { reason: '' })
  const action = useAction(withdrawAnnouncement)
  return (
    <section className="card">
      <Form
        label={t('announcements.withdraw')}
        submitLabel={t('announcements.confirmWithdraw')}
        danger
        draft={draft}
        action={action}
        fields={{
          reason: {
            type: 'text',
            label: t('announcements.withdrawReason'),
            hint: t('announcements.withdrawEffect'),
            longest: announcementLimits.note,
            wide: true,
          },
        }}
        onSend={(body) => action.run({ params: { announcementId: id }, body })}
        onDone={onClose}
        onLeave={onClose}
      />
    </section>
  )
}
