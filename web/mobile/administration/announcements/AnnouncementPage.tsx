/** One received announcement: read it, sign for it, and pass it down to members. */
import { type ReactElement, useState } from 'react'
import {
  announcementLimits,
  forwardAnnouncement,
  getReceivedAnnouncement,
  signAnnouncement,
  withdrawAnnouncement,
} from '#contract/administration/announcements'
import { AnnouncementDocument } from '../../../shared/administration/announcements/AnnouncementDocument.tsx'
import { type Received, useHideReadingTask } from '../../../shared/administration/announcements/received.ts'
import { call } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { useSync } from '../../../shared/offline/useSync.ts'
import { useAction, useAsyncAction, useOperation } from '../../../shared/query.ts'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { FormSheet } from '../../ui/FormSheet.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { ReadAloud } from '../../ui/ReadAloud.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

/** Returns whether this phone holds a signature that it has not sent yet. */
export const useIsSignatureQueued = (announcementId: string, organisationId: string): boolean =>
  useSync().waiting.some(
    ({ operation, params }) =>
      operation === signAnnouncement.id && params['announcementId'] === announcementId && params['organisationId'] === organisationId,
  )

export function AnnouncementPage({ announcementId, organisationId }: { announcementId: string; organisationId: string }): ReactElement {
  const t = useT()
  const params = { announcementId, organisationId }
  const request = useOperation(getReceivedAnnouncement, { params })
  const sign = useAction(signAnnouncement)
  const isQueued = useIsSignatureQueued(announcementId, organisationId)
  const mustSign = request.data?.signedAt === null && request.data.postId !== null
  const foot =
    isQueued && !sign.busy ? (
      <p role="status">{t('announcements.queued')}</p>
    ) : (
      <button
        type="button"
        className="button wide"
        disabled={sign.busy}
        onClick={() => void sign.run({ params }).catch(() => request.refetch())}
      >
        {t('announcements.sign')}
      </button>
    )
  return (
    <Page title={t('announcements.name')} back="/announcements" foot={mustSign ? foot : undefined}>
      <ErrorMessage problem={sign.problem} />
      <QueryBoundary request={request}>{(announcement) => <Content announcement={announcement} />}</QueryBoundary>
    </Page>
  )
}

function Content({ announcement }: { announcement: Received }): ReactElement {
  const t = useT()
  const { id, title, text, postId, allowsForwarding, ownForwardId } = announcement
  const [sheet, setSheet] = useState<{ forwardId: string; withdraws: boolean }>()
  useHideReadingTask(announcement)
  const withdraws = ownForwardId !== null
  return (
    <>
      <AnnouncementDocument announcement={announcement} />
      {text !== '' && <ReadAloud text={`${title}\n${text}`} />}
      {withdraws && (
        <p className="note" role="status">
          {t('announcements.forwarded')}
        </p>
      )}
      {postId !== null && allowsForwarding && (
        <button type="button" className="button outline wide" onClick={() => setSheet({ forwardId: ownForwardId ?? newId(), withdraws })}>
          {t(withdraws ? 'announcements.withdrawForward' : 'announcements.forwardToMembers')}
        </button>
      )}
      {sheet && postId !== null && <ForwardSheet {...sheet} announcementId={id} post={postId} onClose={() => setSheet(undefined)} />}
    </>
  )
}

interface ForwardSheetProps {
  announcementId: string
  forwardId: string
  /** Withdraws the forward instead of creating it. */
  withdraws: boolean
  /** The id of the receiving post, which may not be the selected one. */
  post: string
  onClose: () => void
}

function ForwardSheet({ announcementId, forwardId, withdraws, post, onClose }: ForwardSheetProps): ReactElement {
  const t = useT()
  const answers = useDraft(`announcement.forward.${announcementId}.${post}`, { note: '', reason: '' })
  const { run, busy, problem } = useAsyncAction(({ note, reason }: typeof answers.value): Promise<unknown> =>
    withdraws
      ? call(withdrawAnnouncement, { params: { announcementId: forwardId }, body: { reason } }, undefined, { post })
      : call(
          forwardAnnouncement,
          { params: { announcementId, forwardId }, body: { note, audience: { roles: ['MEMBER', 'GUEST'] } } },
          undefined,
          { post },
        ),
  )
  const field = { type: 'text', longest: announcementLimits.note, lines: 2 } as const
  return (
    <FormSheet
      title={t(withdraws ? 'announcements.withdrawForward' : 'announcements.forwardToMembers')}
      submitLabel={t(withdraws ? 'announcements.confirmWithdraw' : 'announcements.confirmForward')}
      danger={withdraws}
      busy={busy}
      problem={problem}
      answers={answers}
      fields={{
        note: !withdraws && { ...field, label: t('announcements.forwardNote') },
        reason: withdraws && { ...field, label: t('announcements.withdrawReason') },
      }}
      onSend={() => run(answers.value)}
      onClose={onClose}
    >
      <p>{t(withdraws ? 'announcements.withdrawEffect' : 'announcements.forwardHint')}</p>
    </FormSheet>
  )
}
