import { Button } from 'antd'
import { type ReactElement, useState } from 'react'
import { announcementLimits, forwardAnnouncement, getReceivedAnnouncement, signAnnouncement } from '#contract/administration/announcements'
import { AnnouncementDocument } from '../../../shared/administration/announcements/AnnouncementDocument.tsx'
import { type Received, useHideReadingTask } from '../../../shared/administration/announcements/received.ts'
import { newId } from '../../../shared/device.ts'
import { useT } from '../../../shared/i18n.ts'
import { usePrintArea } from '../../../shared/print.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { useDraft } from '../../../shared/form/draft.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { Form } from '../../ui/field/Form.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { AudienceFields, useDefaultAudience } from './AudienceFields.tsx'

interface ReceivedDetailProps {
  params: { announcementId: string; organisationId: string }
  onClose: () => void
  onOpenForward: (forwardId: string) => void
}

/** A received announcement, which the user can sign for, forward and print. */
export function ReceivedDetail(props: ReceivedDetailProps): ReactElement {
  const request = useOperation(getReceivedAnnouncement, { params: props.params })
  return <QueryBoundary request={request}>{(announcement) => <Content {...props} announcement={announcement} />}</QueryBoundary>
}

function Content({ params, announcement, onClose, onOpenForward }: ReceivedDetailProps & { announcement: Received }): ReactElement {
  const t = useT()
  const [areaRef, printArea] = usePrintArea()
  const { post, choosePost } = useSession()
  const sign = useAction(signAnnouncement)
  const [isForwarding, setForwarding] = useState(false)
  useHideReadingTask(announcement)
  const { id, postId, signedAt, allowsForwarding, ownForwardId } = announcement
  const inReceivingPost = (act: () => void) => (): void => {
    if (postId !== null && postId !== post?.id) choosePost(postId)
    act()
  }
  return (
    <>
      <div className="buttons">
        <Button onClick={onClose}>{t('console.back')}</Button>
        {postId !== null && signedAt === null && (
          <Button type="primary" loading={sign.busy} onClick={() => void sign.run({ params }).catch(() => {})}>
            {t('announcements.sign')}
          </Button>
        )}
        {postId !== null && allowsForwarding && (
          <Button onClick={inReceivingPost(() => setForwarding(true))}>{t('announcements.forward')}</Button>
        )}
        {ownForwardId !== null && (
          <Button onClick={inReceivingPost(() => onOpenForward(ownForwardId))}>{t('announcements.viewForward')}</Button>
        )}
        <Button onClick={printArea}>{t('console.print')}</Button>
      </div>
      <FormError problem={sign.problem} />
      {isForwarding && <ForwardForm announcementId={id} onDone={onOpenForward} onLeave={() => setForwarding(false)} />}
      <div ref={areaRef}>
        <AnnouncementDocument announcement={announcement} />
      </div>
    </>
  )
}

function ForwardForm({
  announcementId,
  onDone,
  onLeave,
}: {
  announcementId: string
  onDone: (id: string) => void
  onLeave: () => void
}): ReactElement {
  const t = useT()
  const [forwardId] = useState(newId)
  const draft = useDraft(`forward.${announcementId}`, { note: '', ...useDefaultAudience() })
  const action = useAction(forwardAnnouncement)
  return (
    <section className="card">
      <Form
        label={t('announcements.forward')}
        submitLabel={t('announcements.confirmForward')}
        draft={draft}
        action={action}
        fields={{ note: { type: 'text', label: t('announcements.forwardNote'), longest: announcementLimits.note, lines: 2, wide: true } }}
        onSend={({ note, audience }) => action.run({ params: { announcementId, forwardId }, body: { note, audience } })}
        onDone={() => onDone(forwardId)}
        onLeave={onLeave}
      >
        <AudienceFields value={draft.value} onChange={draft.change} />
      </Form>
    </section>
  )
}
